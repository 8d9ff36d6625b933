import type { Browser } from '@playwright/test';

export function startChromium(): Promise<Browser>;
