import { configure } from '@testing-library/react';

/** Lets `findBy` wait for a computation that takes seconds, such as a search. It lasts until the end of the test file. */
export function allowLongWaits(): void {
  configure({ asyncUtilTimeout: 120_000 });
}
