import { render, screen } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { ScanProgressBar } from '#page/controls/scan-progress.tsx';
import { en } from '../../english.ts';

it.each([0, 0.5, 0.99])('a scan that is stopped at %f of the run says so', (progress) => {
  render(<ScanProgressBar scanning={{ progress, isStopped: true, stop: vi.fn(), resume: vi.fn() }} />);
  expect(screen.getByRole('status')).toHaveTextContent(en.dialogs.breakpoints.stoppedLooking(progress * 100));
});
