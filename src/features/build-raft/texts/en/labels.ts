export const labels = {
  title: 'Build Raft',
  about: 'Write Raft yourself, in ten steps, beside a running cluster.',
  programTitle: (step: number) => `Build Raft, step ${step}`,
  start: 'Open the lab',
  homework: 'Build Raft: students write it, and hand in a link',
};
