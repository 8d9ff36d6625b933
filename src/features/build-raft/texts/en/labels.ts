import { fillTemplate } from '#texts/template.ts';

export const labels = {
  title: 'Build Raft',
  about: 'Write Raft yourself, in ten steps, beside a running cluster.',
  programTitle: (step: number) => `Build Raft, step ${step}`,
  start: 'Open the lab',
  resume: 'Continue the lab',
  progress: (passed: number, count: number) =>
    fillTemplate('{passed} of {count} {count:step|steps} passed', { passed, count }),
  homework: 'Build Raft: students write it, and hand in a link',
};
