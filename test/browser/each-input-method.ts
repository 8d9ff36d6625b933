import type { Page } from '@playwright/test';
import { test } from './fixture.ts';
import { createInputMethod, type InputMethod, type InputMethodName } from './input-methods.ts';

const SCREENS: { readonly [H in InputMethodName]: { viewport: { width: number; height: number }; hasTouch: boolean } } =
  {
    pointer: { viewport: { width: 1366, height: 768 }, hasTouch: false },
    touch: { viewport: { width: 1024, height: 768 }, hasTouch: true },
    keys: { viewport: { width: 1366, height: 768 }, hasTouch: false },
  };

/** With EVERY_WAY set, each test runs with all three input methods, which takes three times as long. */
function pickInputMethods(title: string): readonly InputMethodName[] {
  const all = Object.keys(SCREENS) as InputMethodName[];
  const index = title.length % all.length;
  return process.env['EVERY_WAY'] === undefined ? all.slice(index, index + 1) : all;
}

/**
 * Declares a test that must work by mouse, by touch on a tablet, and by keyboard. By default each test uses one of
 * them.
 */
export function testWithEachInputMethod(title: string, body: (input: InputMethod, page: Page) => Promise<void>): void {
  for (const name of pickInputMethods(title)) {
    test.describe(name, () => {
      test.use(SCREENS[name]);
      test(`${title}, by ${name}`, ({ page }) => body(createInputMethod(name, page), page));
    });
  }
}
