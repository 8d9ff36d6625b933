import type { QueryScalar } from '#scenario/conditions/values.ts';
import { fillTemplate } from '../template.ts';

/** Texts that cards and commands share with the Details panel. The debugger adds its own. */
export const inspector = {
  message: 'message',
  eventNumber: (step: number, when: string) => `event ${step}, ${when}`,
  disk: 'Disk',
  memory: 'Memory',
  fates: {
    moving: 'will arrive',
    working: 'waiting for its sender to finish processing',
    doomed: 'will be lost',
    held: 'held',
    waiting: 'waiting for the receiver',
  },
};

/** Texts for properties, which are claims about the whole run. */
export const claims = {
  /** Label of the button that seeks to the step of the verdict. */
  toVerdict: (source: string, said: string) => `${source}: ${said}. Go there`,
  /** Text alternative of the strip for screen readers. */
  strip: (source: string, pieces: number, holds: boolean) =>
    `${source}: ${fillTemplate('{pieces} {pieces:stretch|stretches}', { pieces })} of the run in which the condition ${holds ? 'holds' : 'does not hold'}`,
  next: (source: string) => `Next matching event for ${source}`,
  previous: (source: string) => `Previous matching event for ${source}`,
  row: (place: number) => `p${place}`,
};

/** Texts for watch expressions. */
export const watches = {
  value: (value: QueryScalar) => (value === null ? 'none' : String(value)),
};
