import { readFileSync } from 'node:fs';
import { defaultScenario } from '#scenario/defaults.ts';
import { loadProtocol } from '#scenario/protocols.ts';
import type { Playlist } from '#scenario/library/playlist.ts';
import type { Scenario } from '#scenario/types.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { WITH_OWN_VARIABLES, WITHOUT_TRUNCATION } from './edited-code.ts';

/** A whole program that is no edit of the listing. */
const LAB_PROGRAM: Scenario = {
  ...WITHOUT_TRUNCATION,
  code: readFileSync('test/compat/programs/lab-solution.py', 'utf8'),
};

// A small protocol and the interpreter must be loaded before their scenarios run.
await loadProtocol(WITHOUT_TRUNCATION);
await loadProtocol({ lesson: { protocol: 'bully' } });

export interface GoldenLinkSource {
  readonly name: string;
  readonly scenario: Scenario;
  readonly step: number;
  /** The second run of a comparison, at the same step. */
  readonly beside?: Scenario;
  /** A playlist whose last scene, an own one, has `scenario`. */
  readonly playlist?: Playlist;
  /** The step of Build Raft for which the code is handed in. */
  readonly build?: string;
  /** The texts of notes on the link's moment, oldest first. */
  readonly notes?: readonly string[];
}

function compileToScenario(...lines: string[]): Scenario {
  const compiled = compileScript(lines.join('\n'));
  if (!compiled.ok) throw new Error('expected a valid script');
  return compiled.value.scenario;
}

const NARRATED_SCRIPT = compileToScenario('# Who takes over?', 'servers: A B C', 'A wins', 'say: Two servers get x=1.', 'A commits x=1 with B', 'note: Ask the class.', 'A crashes', 'can C win?');

const LOSES_ITS_LEADER: Scenario = {
  raftlight: 1,
  seed: 5,
  servers: 3,
  actions: [
    { at: 400, do: 'submit', client: 'C1', command: 'set x 1' },
    { at: 500, do: 'partition', groups: [['S1'], ['S2', 'S3']] },
    { at: 600, do: 'crash', server: 'S2' },
    { at: 900, do: 'restart', server: 'S2' },
  ],
};

const OWN_SCENE: Scenario = {
  ...LOSES_ITS_LEADER,
  title: 'Week 3: 选举',
  beats: [
    { at: 450, text: { en: 'A client has written x.' } },
    { at: 700, text: { en: 'No two servers can talk.' } },
  ],
};

/**
 * The scenarios from which the golden links were made. The links themselves are in links.json and are never
 * regenerated.
 */
export const GOLDEN_LINK_SOURCES: readonly GoldenLinkSource[] = [
  { name: 'the first page after a second', scenario: defaultScenario, step: 200 },
  {
    name: 'loss, duplicates, slow disks, and commands',
    step: 900,
    scenario: {
      raftlight: 1,
      title: 'Bad weather',
      seed: 77,
      servers: 5,
      clients: 2,
      raft: { noOpOnElection: true, conflictHint: true, electionTimeoutMs: [100, 200] },
      network: {
        latencyMs: [2, 30],
        lossPercent: 7.5,
        duplicatePercent: 3,
        links: [{ from: 'S1', to: 'S2', latencyMs: 60 }],
      },
      disks: { writeMs: [0.5, 8], servers: { S3: 20 } },
      actions: [
        { at: 300, do: 'submit', client: 'C1', command: 'set x 3' },
        { at: 320.5, do: 'submit', client: 'C2', command: 'cas x 3 4', server: 'S2' },
        { when: { type: 'RoleChanged', to: 'leader' }, do: 'pause', server: 'S4' },
        { at: 700, do: 'resume', server: 'S4' },
        {
          at: 800,
          do: 'partition',
          groups: [
            ['S1', 'S2'],
            ['S3', 'S4', 'S5'],
          ],
        },
        { at: 900, do: 'submit', client: 'C1', command: 'add x 1' },
        { at: 1400, do: 'healAll' },
        { afterStep: 500, do: 'crash', server: 'S3' },
        { afterStep: 600, do: 'restart', server: 'S3' },
      ],
    },
  },
  {
    name: 'explicit states, everything by hand',
    step: 6,
    scenario: {
      raftlight: 1,
      servers: [
        {
          id: 'S1',
          label: 'L',
          state: {
            currentTerm: 4,
            log: [1, 1, { term: 4, command: 'set x 3' }],
            commitIndex: 2,
            role: 'leader',
            votes: ['S1', 'S2'],
            nextIndex: { S2: 3 },
          },
        },
        { id: 'S2', state: { currentTerm: 4, votedFor: 'S1', log: [1, 1] } },
        { id: 'S3', state: { currentTerm: 3, log: [1, 2, 3], down: true } },
      ],
      messages: [
        {
          from: 'S1',
          to: 'S2',
          type: 'AppendEntriesRequest',
          term: 4,
          prevLogIndex: 2,
          prevLogTerm: 1,
          entries: [{ term: 4, command: 'set x 3' }],
          leaderCommit: 2,
        },
      ],
      timers: { frozen: true },
      holdMessages: true,
      actions: [
        { afterStep: 0, do: 'deliver', message: 'S1>S2#1' },
        { afterStep: 1, do: 'deliver', message: 'S2>S1#1' },
        { afterStep: 2, do: 'fireTimer', server: 'S1', timer: 'heartbeat' },
        { afterStep: 3, do: 'deliver', message: 'S1>S2#2' },
        { afterStep: 4, do: 'restart', server: 'S3' },
        { afterStep: 5, do: 'deliver', message: 'S1>S3#1' },
      ],
    },
  },
  {
    name: 'not Raft: votes are given twice',
    step: 150,
    scenario: {
      raftlight: 1,
      servers: 5,
      seed: 2,
      broken: ['voteTwice'],
      raft: { electionTimeoutMs: [150, 160] },
      network: { latencyMs: 15 },
    },
  },
  {
    name: 'steps chosen by hand, packed',
    step: 5,
    scenario: {
      raftlight: 1,
      servers: 3,
      actions: [
        { afterStep: 0, do: 'takeTimer', host: 'S2', timer: 'election' },
        { afterStep: 1, do: 'takeMessage', message: 'S2>S3#1' },
        { afterStep: 2, do: 'takeMessage', message: 'S2>S1#1' },
        { afterStep: 3, do: 'takeMessage', message: 'S3>S2#1' },
        { afterStep: 4, do: 'takeMessage', message: 'S2>S3#2' },
      ],
    },
  },
  {
    name: 'an action that is off, a value set by hand, and a question that the run answers',
    step: 120,
    scenario: {
      raftlight: 1,
      seed: 4,
      servers: 3,
      actions: [
        { at: 400, do: 'crash', server: 'S1', off: true },
        { at: 500, do: 'edit', server: 'S2', currentTerm: 9 },
      ],
      beats: [
        {
          at: 300,
          text: { en: 'Somebody leads.' },
          focus: { light: 'S1' },
          question: { en: 'Who could win?' },
          tap: { servers: 'couldWin' },
          reveal: { at: 350 },
        },
        {
          at: 450,
          text: { en: 'Nobody crashed.' },
          question: { en: 'Is S1 up?' },
          choices: [
            { says: { en: 'Yes' }, holds: 'S1.up' },
            { says: { en: 'No' }, holds: '!S1.up' },
          ],
        },
      ],
    },
  },
  {
    name: 'a small protocol: bully',
    step: 12,
    scenario: {
      raftlight: 1,
      servers: 4,
      clients: 0,
      lesson: { protocol: 'bully' },
      actions: [
        { at: 10, do: 'crash', server: 'S4' },
        { at: 20, do: 'act', server: 'S1', what: 'notice' },
      ],
    },
  },
  {
    name: 'custom rules for all seven decisions',
    step: 150,
    scenario: {
      ...LOSES_ITS_LEADER,
      rules: {
        stepDown: 'term > currentTerm',
        vote: '(votedFor == none || votedFor == candidateId) && lastLogIndex >= myLastLogIndex',
        win: 'votes > servers / 2',
        accept: 'prevLogIndex <= myLastLogIndex',
        truncate: 'newTerm != myTerm',
        commit: 'copies * 2 > servers',
        followerCommit: 'max(0, min(leaderCommit, lastNewIndex) - 1)',
      },
    },
  },
  {
    name: 'a comparison with another switch, and with a kept, a moved, a removed and a new action',
    step: 120,
    scenario: LOSES_ITS_LEADER,
    beside: {
      ...LOSES_ITS_LEADER,
      raft: { preVote: true },
      actions: [
        { at: 400, do: 'submit', client: 'C1', command: 'set x 1' },
        { at: 550, do: 'partition', groups: [['S1'], ['S2', 'S3']] },
        { at: 600, do: 'crash', server: 'S3' },
      ],
    },
  },
  {
    name: 'a playlist with a scene, a variant and an own scene',
    step: 40,
    scenario: OWN_SCENE,
    playlist: [
      { id: 'first-election', variant: null },
      { id: 'old-term-trap', variant: 'off' },
      { id: 'own-1', variant: null, own: { minutes: 4, scenario: OWN_SCENE } },
    ],
  },
{ name: 'a script with narration, a note and a question', step: 20, scenario: NARRATED_SCRIPT },
{ name: 'a script with a broken rule, a snapshot and a new member', step: 40, scenario: compileToScenario('break: voteTwice', 'S1 wins', 'S1 commits x=1', 'S1 takes a snapshot', 'S1 adds S4') },
{ name: 'a playlist with a script', step: 20, scenario: NARRATED_SCRIPT, playlist: [{ id: 'too-far-behind', variant: null }, { id: 'own-1', variant: null, own: { minutes: 2, scenario: NARRATED_SCRIPT } }] },
  { name: 'a script with narration, in version 3', step: 20, scenario: NARRATED_SCRIPT },
  {
    name: 'a script with a connection that is cut in one direction',
    step: 20,
    scenario: compileToScenario('servers: A B C', 'A wins', 'B cannot reach A', 'A commits x=1'),
  },
  { name: 'edited code without a line', step: 70, scenario: WITHOUT_TRUNCATION },
  { name: 'edited code with variables of its own', step: 90, scenario: WITH_OWN_VARIABLES },
  { name: 'a program that is handed in for Build Raft', step: 60, scenario: LAB_PROGRAM, build: '10' },
  {
    name: 'a scene that ends on a figure',
    step: 60,
    scenario: {
      ...OWN_SCENE,
      beats: [
        { at: 700, text: { en: 'No two servers can talk.' } },
        {
          at: 700,
          text: { en: 'The entry was written before the partition.' },
          figure: { view: 'logs', frames: [{ at: 300, caption: { en: 'Before' } }, { at: 600, caption: { en: 'After' } }] },
        },
      ],
    },
  },
  {
    name: 'a question and a reply as notes',
    step: 60,
    scenario: LOSES_ITS_LEADER,
    notes: ['Why is there no leader?\n为什么？', 'No two servers can talk.'],
  },
];
