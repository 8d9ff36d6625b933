import type { Reporter, TestCase, TestResult } from '@playwright/test/reporter';
import { type FileTiming, printSlowestFiles } from './slowest-files.ts';

/** Ends Playwright's report with its slowest files. Its own list leaves out files whose tests run in parallel. */
export default class SlowestSpecsReporter implements Reporter {
  private readonly timings: FileTiming[] = [];

  onTestEnd({ location }: TestCase, { duration }: TestResult): void {
    this.timings.push({ path: location.file, ms: duration });
  }

  onEnd(): void {
    printSlowestFiles(this.timings);
  }
}
