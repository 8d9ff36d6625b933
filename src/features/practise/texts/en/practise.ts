import { fillTemplate } from '#texts/template.ts';
import { labels } from './labels.ts';

/** Texts for the Practise page. */
export const practise = {
  questions: labels.questions,
  about: (right: number, tried: number) =>
    right === 0
      ? 'Predict what will happen, then watch the cluster do it. The questions never run out.'
      : fillTemplate('You have answered {tried} scene {tried:question|questions}, and got {right} right.', {
          right,
          tried,
        }),
  answer: 'Answer a question',
  choose: 'Choose a topic, or print questions',
  subject: 'Ask me about',
  anything: 'Anything about Raft',
  count: (right: number, all: number) =>
    right > 0 ? `${right} of ${all} right` : fillTemplate('{all} {all:question|questions}', { all }),
  lab: { about: 'All servers break the same rule of Raft. Find out which.', start: 'Start the servers' },
  found: (found: number, all: number) => `You have found ${found} of ${all}.`,
  logs: { about: 'Enter some logs and see how Raft can produce them, or why it never can.', start: 'Enter logs' },
};
