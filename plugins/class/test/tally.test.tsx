import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { at } from '#base/assert.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { appStore } from '#page/store/store.ts';
import { listLanguages, loadTexts } from '#texts/index.ts';
import { sampleSeeds } from '../../../test/level.ts';
import { startTestPage } from '../../../test/page/test-page.ts';
import { ClassRegistry } from '../src/command/class-registry.ts';
import { PhoneClient, type PhoneSession } from '../src/command/phone.ts';
import { type AnswerCounts, CLASS_SERVER_LIMITS } from '../src/model/protocol.ts';
import { beginClass, classroomStore } from '../src/state/class-store.ts';
import { getCurrentPoll, setPollProgress } from '../src/state/questions.ts';
import { syncWithClassServer } from '../src/state/server-sync.ts';
import { getClassTexts } from '../src/texts/index.ts';

/** The lecturer's window, the class server and the phones, all real, on a network that can lose responses. */
class Hall {
  nowMs = 1_000_000;
  registry = new ClassRegistry(() => this.nowMs);
  losesResponses = false;
  readonly phones: PhoneClient[] = [];
  /** For each poll, the last answer that the server has accepted from each phone. */
  readonly confirmed = new Map<string, Map<number, number>>();
  private question = 0;

  async open(phoneCount: number): Promise<void> {
    vi.stubGlobal('fetch', (_: string, { body }: { readonly body: string }) => {
      const result = this.registry.handleLecturerRequest(JSON.parse(body));
      if (this.losesResponses || !result.ok) return Promise.reject(new Error('no response'));
      return Promise.resolve({ json: () => Promise.resolve({ ...result.value, addresses: [] }) });
    });
    beginClass(true);
    this.show(0);
    await syncWithClassServer();

    const code = classroomStore.getState().server?.code ?? '';
    for (let index = 0; index < phoneCount; index++) await this.loadPhone(index, { class: code });
  }

  async loadPhone(index: number, session: PhoneSession): Promise<void> {
    const phone = new PhoneClient(structuredClone(session), (request) => {
      const result = this.registry.handlePhoneRequest(request);
      if (!result.ok) return Promise.resolve({ refused: result.error });

      if (request.answer !== undefined) {
        const { poll, value } = request.answer;
        this.confirmed.set(poll, new Map(this.confirmed.get(poll)).set(index, value));
      }
      return this.losesResponses ? Promise.reject(new Error('no response')) : Promise.resolve(result.value);
    });
    this.phones[index] = phone;
    await phone.sync();
  }

  show(index: number): void {
    this.question = index;
    const question = {
      above: '',
      question: `Question ${index}`,
      options: ['A', 'B', 'C'],
      isRevealed: false,
      right: 0,
    };
    appStore.setState(({ overlay }) => ({ overlay: { ...overlay, question } }));
  }

  setRound(round: 1 | 2, isClosed = false): void {
    const poll = getCurrentPoll(appStore.getState(), classroomStore.getState());
    if (poll !== null) setPollProgress(classroomStore.getState(), poll, round, isClosed);
  }

  async reloadWindow(): Promise<void> {
    await startTestPage();
    this.show(this.question);
  }

  async vote(index: number, answer: number): Promise<void> {
    await at(this.phones, index).sync();
    await at(this.phones, index).choose(answer);
  }
}

const listAnswers = (counts: AnswerCounts = {}): number[] =>
  Object.entries(counts).flatMap(([answer, count]) => Array<number>(count).fill(Number(answer)));

const getTallies = () =>
  getCurrentPoll(appStore.getState(), classroomStore.getState())?.tallies.map(({ heard }) => listAnswers(heard));

let hall: Hall;

beforeEach(async () => {
  hall = new Hall();
  await hall.open(5);
});

afterEach(() => void vi.unstubAllGlobals());

it('counts a vote that arrives just before the second round starts', async () => {
  await hall.vote(0, 2);
  hall.setRound(2);
  await syncWithClassServer();

  expect(getTallies()).toEqual([[2], []]);
});

it('keeps the counts of an early question that is opened again, and lets a phone change its answer', async () => {
  for (const question of [0, 1, 2, 3]) {
    hall.show(question);
    for (const round of [1, 2] as const) {
      hall.setRound(round);
      await syncWithClassServer();
      await hall.vote(0, 0);
      await hall.vote(1, 1);
    }
  }
  hall.show(0);
  await syncWithClassServer();
  expect(getTallies()).toEqual([
    [0, 1],
    [0, 1],
  ]);

  await hall.vote(0, 2);
  await syncWithClassServer();
  expect(getTallies()).toEqual([
    [0, 1],
    [1, 2],
  ]);
});

it.each(sampleSeeds([1, 2, 3], 300))('tallies exactly the confirmed votes of random class %i', async (seed) => {
  const dice = new RandomStream(seed);
  const pickPhone = (): number => dice.between(0, hall.phones.length - 1);
  const vote = () => hall.vote(pickPhone(), dice.between(0, 2));
  const reloadPhone = (index: number) => hall.loadPhone(index, at(hall.phones, index).remembered);
  const readLastVotes = (): Promise<void> => {
    hall.losesResponses = false;
    return syncWithClassServer();
  };

  const moves: readonly (() => unknown)[] = [
    ...Array<typeof vote>(12).fill(vote),
    ...Array<typeof syncWithClassServer>(8).fill(syncWithClassServer),
    ...[0, 1, 2, 3, 4, 5].map((question) => () => hall.show(question)),
    () => hall.setRound(1),
    () => hall.setRound(2),
    () => hall.setRound(2, true),
    () => reloadPhone(pickPhone()),
    () => hall.reloadWindow(),
    () => (hall.losesResponses = !hall.losesResponses),
    () => {
      hall.nowMs += CLASS_SERVER_LIMITS.silentMs;
      hall.registry.evictIdle();
    },
    async () => {
      await readLastVotes();
      hall.registry = new ClassRegistry(() => hall.nowMs);
    },
  ];
  for (let count = 0; count < 200; count++) await at(moves, dice.between(0, moves.length - 1))();
  await readLastVotes();

  const tallied = Object.entries(classroomStore.getState().heard).map(([poll, [counts]]) => [
    poll,
    listAnswers(counts),
  ]);
  const confirmed = [...hall.confirmed].map(([poll, answers]) => [poll, [...answers.values()].sort((a, b) => a - b)]);
  expect(confirmed.length).toBeGreaterThan(1);
  expect(Object.fromEntries(tallied)).toEqual(Object.fromEntries(confirmed));
});

it.each(listLanguages())('has one word for no server on the phones and the projector, in %s', async (language) => {
  await loadTexts(language);
  const { theClass, quiz } = getClassTexts(language);
  expect(theClass.phone.none).toBe(quiz.noServer);
});
