/** Texts for the library and the recap. */
export const learn = {
  course: 'Course',
  all: 'All scenes',
  about: 'Each scene plays out one situation and pauses to explain it.',
  search: 'Find a scene',
  examples: 'Find a scene: votedFor, Figure 8, §5.4.2',
  none: 'No scenes match your search. Try one of the subjects below.',
  subjects: (scenes: number) => `All ${scenes} scenes by subject`,
  related: (count: number) => `${count} more like this`,
  others: 'Other protocols',
  aboutOthers: 'Clocks, peer-to-peer networks, simpler elections and Paxos',
  myths: 'True or false?',
  aboutMyths: 'These are common claims. Each one opens a scene that puts it to the test.',
  sceneDetails: (minutes: number, sources: readonly string[]) => [`${minutes} min`, ...sources].join(' · '),
  figure: (number: string) => `Figure ${number}`,
  recap: 'The rules of Raft',
  aboutRecap: {
    course: 'These rules follow Figure 2 of the Raft paper. Each one links to a moment that shows why it is needed.',
    'course-2':
      'These rules follow sections 6 to 8 of the paper, and Ongaro’s dissertation. Figure numbers such as 4.4 refer to the dissertation.',
  },
  persistent: 'currentTerm, votedFor and log[] are persistent: they are on disk. A crash erases the rest.',
  askAgain: (count: number) =>
    count === 1 ? 'Retry the question you missed' : `Retry the ${count} questions you missed`,
  toPractise: 'Practise what you have learned',
  moreFor: (name: string) => `More actions: ${name}`,
  quoted: (statement: string) => `Is it true? “${statement}”`,
};
