import { fillTemplate } from '#texts/template.ts';
import { labels } from './labels.ts';

/** Texts for the class feature, in which students answer with cards or phones and role-play the servers. */
export const theClass = {
  command: labels.command,
  title: 'Ask the class',
  about:
    'The class answers each question before the run shows who is right. Press → to ask again, show the results or continue.',
  named: (code: string) => `Class ${code}`,
  end: 'End the class',

  cards: 'With cards or hands',
  cardsAbout: 'No network needed. Enter the count next to each answer.',
  count: 'Count cards or hands',
  print: 'Print cards',
  printPages: 'Print one letter per page',
  pagesAbout: 'Save the one-letter pages as a PDF, and students can hold them up on their phones.',
  cardsLink: 'Cards for phones',
  fold: 'Fold along the dashed lines so that only your answer shows. Hold it in front of your chest.',
  holdUp: 'Choose a letter, and hold up your phone.',

  phones: 'With phones',
  phonesAbout: 'Start the page with “npx raftlight class”. Students do not need an app, name or account.',
  open: 'Open a class for phones',
  opening: 'Opening the class…',
  noServer: 'No class server was found here. Start the page with “npx raftlight class”, or use cards.',
  lost: 'The class server is not responding. Restart it with the same command to restore the class and its answers.',
  lostShort: 'The class server is not responding',
  tooMany: 'This server cannot host any more classes. Try again later, or use cards.',
  noNetwork: 'This computer is not on a network, so phones cannot reach it. Connect it, or use cards.',
  nobody: 'No phones have joined yet',
  tryOwn: 'Try the code with your own phone.',
  nextWays:
    'If it cannot open the page, the Wi-Fi probably isolates devices from each other, or a firewall is in the way. Connect this computer to a wired network. If that does not help, use a hosted copy, or cards.',
  here: (count: number) => fillTemplate('{count} {count:phone|phones}', { count }),
  answers: (count: number) => fillTemplate('{count} {count:answer|answers}', { count }),
  orType: (address: string, code: string) => `Or open ${address} and enter ${code}`,
  address: 'Address for the phones',
  door: 'Lock the class: no more phones can join',
  privacy:
    'Nothing is written to disk, and no addresses are logged. A proxy in front of a hosted copy may log addresses.',

  countOf: (option: string) => `How many chose ${option}`,
  fewer: (option: string) => `One fewer for ${option}`,
  more: (option: string) => `One more for ${option}`,
  noEntry: 'none',
  alone: 'Alone',
  afterTalk: 'After discussion',
  secondRound: 'Second round',
  talk: 'Talk to your neighbour, then answer again.',
  percentRight: (percent: number) => `${percent}% got it right.`,
  advice: {
    explain: 'Explain it once more, then ask again.',
    talk: 'Let neighbours talk for a minute, then ask again.',
    goOn: 'Show the results and continue.',
  },
  askAgain: 'Ask again',
  showBars: 'Show results',
  look: 'Watch the main screen. The next question will appear here.',

  servers: 'The class is the cluster',
  plays: 'The class plays the servers in this run',
  playsAbout:
    'Each phone is assigned to a server. Each group decides by majority whether to grant votes, accept entries and commit.',
  onlyRaft: 'The class can only play a Raft run with no broken rules.',
  openScene: 'Open the role-play scene',
  youAre: (server: string) => `You are ${server}`,
  inTerm: (role: string, term: number) => `${role}, term ${term}`,
  idle: 'You have nothing to decide right now.',
  crashed: 'You have crashed, so you cannot receive messages.',
  yes: 'Yes',
  no: 'No',
  ask: { vote: 'Grant your vote?', entries: 'Accept the entries?', commit: 'Commit the entry?' },
  wantsVote: (candidate: string, term: number) => `${candidate} wants your vote for term ${term}.`,
  itsLog: (index: number, term: number) =>
    index === 0 ? 'Its log is empty.' : `Its log ends with term ${term} at index ${index}.`,
  yourLog: (index: number, term: number) =>
    index === 0 ? 'Your log is empty.' : `Your log ends with term ${term} at index ${index}.`,
  votedFor: (candidate: string, term: number) => `You voted for ${candidate} in term ${term}.`,
  votedForYourself: (term: number) => `You voted for yourself in term ${term}.`,
  notVoted: (term: number) => `You have not voted in term ${term}.`,
  sends: (leader: string, term: number, entries: string) =>
    `${leader}, the leader of term ${term}, sends you ${entries}.`,
  comesAfter: (index: number, term: number) =>
    index === 0
      ? 'That is the start of its log.'
      : `In its log, the previous entry has index ${index} and term ${term}.`,
  stored: (index: number, term: number, holders: string, voters: number) =>
    `The entry at index ${index} is from term ${term}. Of the ${voters} servers, you know that these have it: ${holders}.`,
  deciding: {
    vote: (candidate: string) => `Who votes for ${candidate}?`,
    entries: (leader: string) => `Who accepts ${leader}’s entries?`,
    commit: (leader: string, index: number) => `Does ${leader} commit the entry at index ${index}?`,
  },
  groupsDecide: 'The run is paused while the groups decide.',
  secondsLeft: (seconds: number) => `${seconds} s left`,
  likeRaft: 'The class agrees with Raft.',
  unlikeRaft: 'The class disagrees with Raft.',
  raftWould: {
    vote: {
      yes: (servers: string) => `In Raft, ${servers} would grant the vote.`,
      no: (servers: string) => `In Raft, ${servers} would deny the vote.`,
    },
    entries: {
      yes: (servers: string) => `In Raft, ${servers} would accept the entries.`,
      no: (servers: string) => `In Raft, ${servers} would reject the entries.`,
    },
    commit: {
      yes: (leader: string) => `In Raft, ${leader} would commit the entry.`,
      no: (leader: string) => `In Raft, ${leader} would not commit the entry yet.`,
    },
  },
  split: (yes: number, no: number) => `${yes} yes, ${no} no`,
  byRaft: 'left to Raft',
  outcome: (finding: string) => `The result: ${finding}`,
  breaks: (rule: string) => `This violates the safety rule “${rule}”.`,
  votedTwice: (servers: string, first: string, second: string, term: number) =>
    `${servers} voted twice in term ${term}: for ${first} and for ${second}.`,
  culprit: {
    vote: {
      yes: (servers: string, candidate: string, term: number) =>
        `${servers} voted for ${candidate} in term ${term}, although ${candidate}’s log was less up to date.`,
      no: (servers: string, candidate: string, term: number) =>
        `${servers} refused to vote for ${candidate} in term ${term}.`,
    },
    entries: {
      yes: (servers: string, leader: string, index: number) =>
        `${servers} accepted ${leader}’s entries from index ${index}, although the previous entry did not match.`,
      no: (servers: string, leader: string, index: number) =>
        `${servers} rejected ${leader}’s entries from index ${index}.`,
    },
    commit: {
      yes: (leader: string, follower: string, index: number) =>
        `${leader} committed index ${index} too early, after ${follower}’s reply.`,
      no: (leader: string, follower: string, index: number) =>
        `${leader} did not commit index ${index} after ${follower}’s reply.`,
    },
  },

  /** These are sent to the phones' page as data, so they must be plain strings. */
  phone: {
    class: 'Class',
    enterCode: 'Enter the code on the main screen',
    erase: 'Erase',
    privacy: 'No name is needed. A random number identifies this phone until you close the tab.',
    joining: 'Joining the class…',
    wrongCode: 'There is no class with this code. Check the code on the main screen.',
    otherCode: 'Enter another code',
    choose: 'Choose your answer.',
    sending: 'Sending your answer…',
    counted: 'Your answer has been counted. You can change it until the class moves on.',
    tooLate: 'The class moved on before your last answer arrived.',
    right: 'Your answer was right.',
    wrong: 'Not quite. The correct answer is ticked.',
    none: 'nobody',
    home: 'Take this run home',
    noScript: 'This page needs JavaScript.',
    problems: {
      offline: 'The class cannot be reached. Your answer is saved and will be sent again.',
      noClass: 'The class has ended, or its server is restarting. Trying to reconnect…',
      door: 'The lecturer has locked the class. You will join as soon as it is unlocked.',
      full: 'This class is full. You will join as soon as there is room.',
      busy: 'Many phones are joining right now. Please wait a moment.',
      closed: 'The class has moved on.',
      nonsense: 'The server could not read this phone’s request. Close this tab and join again.',
    },
  },
};
