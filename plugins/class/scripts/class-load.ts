// npm run more -- class-load [PHONES]: load test of the class server on 127.0.0.1. Takes about two minutes. CPU time
// and memory are read from /proc, so it requires Linux.
import { readFileSync } from 'node:fs';
import { Agent } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { sumCounts } from '../src/model/poll.ts';
import type { AnswerCounts, ClassScreen, LecturerResponse, PhoneQuestionView } from '../src/model/protocol.ts';
import {
  ClassServerProcess,
  createInvalidRequestBodies,
  createSimulatedPhones,
  postJson,
  SimulatedPhone,
} from '../test/class-harness.ts';
import { createPollScreen, createQuestionView, LECTURER_KEY, OTHER_LECTURER_KEY, withCounts } from '../test/support.ts';

const PHONES = Math.min(1_000, Number(process.argv[2] ?? 400));
const INVALID_REQUEST_COUNT = 10_000;
/** The most memory that a class may add. Idle memory is excluded, because Node and the size of the CLI determine it. */
const MAX_ADDED_MB = 30;
const TICKS_PER_SECOND = 100;
const SERVERS = ['S1', 'S2', 'S3', 'S4', 'S5'];
const LETTERS = createQuestionView('letters', ['Yes', 'No', 'Perhaps']);
const VIEWS = [
  LETTERS,
  createQuestionView('many', SERVERS),
  createQuestionView('one', ['none', '1', '2', '3']),
  createQuestionView('many', SERVERS),
  LETTERS,
];

const dice = new RandomStream(1);
// Uses the packaged CLI, because a bundle of the sources includes a source map that takes 37 MB of memory.
const server = await new ClassServerProcess('lib/raftlight.js').start();
const idleMb = readResourceUsage().peakMb;
const allPhones: SimulatedPhone[] = [];

function report(what: string, holds: boolean, figures: string): void {
  console.log(`${holds ? 'holds' : 'FAILS'}  ${what}: ${figures}`);
  if (!holds) process.exitCode = 1;
}

type CountedResponse = LecturerResponse & { readonly counts: readonly AnswerCounts[] };

/** Acknowledges no vote, so the server relays all of them in every response. */
async function sendAsLecturer(screen: ClassScreen, key = LECTURER_KEY): Promise<CountedResponse> {
  const { body } = await postJson(`${server.page}class`, { key, isDoorOpen: true, screen });
  return withCounts(body as LecturerResponse, screen);
}

/**
 * Polls once a second, like the lecturer's page, until `isDone`. Returns the elapsed seconds, or Infinity on timeout.
 */
async function pollAsLecturerUntil(
  screen: ClassScreen,
  isDone: (heard: CountedResponse) => boolean,
  key = LECTURER_KEY,
): Promise<number> {
  const startMs = performance.now();
  for (let second = 0; second < 40; second++) {
    if (isDone(await sendAsLecturer(screen, key))) return (performance.now() - startMs) / 1000;
    await sleep(1_000);
  }
  return Infinity;
}

function readResourceUsage(): { readonly seconds: number; readonly peakMb: number; readonly writtenBytes: number } {
  const read = (file: string): string => readFileSync(`/proc/${server.pid}/${file}`, 'utf8');
  const [user = 0, system = 0] = read('stat').split(' ').slice(13, 15).map(Number);
  const peakMb = Number(/VmHWM:\s+(\d+)/.exec(read('status'))?.[1]) / 1024;
  return {
    seconds: (user + system) / TICKS_PER_SECOND,
    peakMb,
    writtenBytes: Number(/^write_bytes: (\d+)/m.exec(read('io'))?.[1]),
  };
}

/** Each phone answers at random within three seconds of seeing the question. */
async function ask(phones: readonly SimulatedPhone[], poll: string, view: PhoneQuestionView, key = LECTURER_KEY) {
  const sent: Record<number, number> = {};
  const screen = createPollScreen(poll, [view]);
  const startMs = performance.now();
  let seenMs = 0;
  for (const phone of phones) {
    const value = dice.between(0, (view.kind === 'many' ? 2 ** view.options.length : view.options.length) - 1);
    const thinkingMs = dice.between(0, 3_000);
    sent[value] = (sent[value] ?? 0) + 1;
    phone.onPoll = (line) => {
      if (line.screen?.poll !== poll) return;
      seenMs = Math.max(seenMs, performance.now() - startMs);
      setTimeout(() => void line.choose(value), thinkingMs);
    };
  }
  const isCounted = ({ counts }: CountedResponse): boolean => isDeepStrictEqual(counts, [sent]);
  const isRight = (await pollAsLecturerUntil(screen, isCounted, key)) < Infinity;
  return { screen, isCounted, isRight, seenMs, total: sumCounts(sent) };
}

async function join(count: number, key: string): Promise<SimulatedPhone[]> {
  const phones = createSimulatedPhones(server, (await sendAsLecturer(createPollScreen(''), key)).code, count);
  allPhones.push(...phones);
  await pollAsLecturerUntil(createPollScreen(''), (heard) => heard.phones === count, key);
  return phones;
}

async function checkFiveQuestions(phones: readonly SimulatedPhone[]) {
  const before = readResourceUsage();
  const startMs = performance.now();
  const asked = [];
  for (const [index, view] of VIEWS.entries()) asked.push(await ask(phones, `question ${index}`, view));
  const { seconds, peakMb } = readResourceUsage();
  const addedMb = peakMb - idleMb;
  const percent = (100_000 * (seconds - before.seconds)) / (performance.now() - startMs);
  const times = phones.flatMap(({ answerTimesMs }) => answerTimesMs).sort((a, b) => a - b);
  const p95 = times[Math.floor(0.95 * times.length)] ?? Infinity;
  const seenMs = Math.max(...asked.map((answer) => answer.seenMs));
  const right = asked.filter(({ isRight }) => isRight).length;
  report(
    `${phones.length} phones, 5 questions of 3 kinds`,
    right === 5 && seenMs < 3_500 && p95 < 100 && percent < 15 && addedMb < MAX_ADDED_MB,
    `${right} of 5 counts right, seen within ${(seenMs / 1000).toFixed(2)} s, answer p95 ${p95.toFixed(1)} ms, ${percent.toFixed(1)} % of a core, ${idleMb.toFixed(0)} MB idle and ${addedMb.toFixed(0)} MB more under load`,
  );
}

async function checkServerKill(phones: readonly SimulatedPhone[]): Promise<void> {
  const { screen, isCounted, total } = await ask(phones, 'kill', LETTERS);
  await server.kill();
  await sleep(1_500);
  await server.start();
  const seconds = await pollAsLecturerUntil(screen, isCounted);
  report('kill -9 during a question', seconds < 10, `${total} answers back ${seconds.toFixed(1)} s after the start`);
}

async function checkPhoneInterruptions(phones: SimulatedPhone[]): Promise<void> {
  const [reloading, sleeping, offline, late] = phones;
  if (!reloading || !sleeping || !offline || !late) throw new Error('this needs at least four phones');
  late.state = 'gone';
  const { screen, total } = await ask(
    phones.filter((phone) => phone !== late),
    'nonsense',
    LETTERS,
  );
  const {
    code,
    counts: [before = {}],
  } = await sendAsLecturer(screen);
  const chosen = [reloading, sleeping].map(({ line }) => line.chosen);
  const changed = ((offline.line.chosen ?? 0) + 1) % 3;
  const expected = { ...before };
  const add = (value: number, count: number): void => {
    expected[value] = (expected[value] ?? 0) + count;
  };
  add(offline.line.chosen ?? 0, -1);
  add(changed, 1);
  reloading.state = 'gone';
  sleeping.state = 'asleep';
  offline.state = 'offline';
  await offline.line.choose(changed);
  const reloaded = new SimulatedPhone(server, reloading.line.remembered, 0);
  allPhones.push(reloaded);
  const waking = [
    sleep(30_000).then(() => (offline.state = 'awake')),
    sleep(60_000).then(() => (sleeping.state = 'awake')),
  ];
  await checkInvalidRequests(code, sleeping.line.remembered.token ?? '', screen);
  await Promise.all(waking);
  // A full class rejects new phones, so in that case the late phone reuses its earlier token.
  const arriving = new SimulatedPhone(server, PHONES < 1_000 ? { class: code } : late.line.remembered, 0);
  arriving.onPoll = (line) => line.choose(0);
  allPhones.push(arriving);
  add(0, 1);
  await sleep(3_000);
  const isSame = isDeepStrictEqual(
    [reloaded, sleeping].map(({ line }) => line.chosen),
    chosen,
  );
  const [after = {}] = (await sendAsLecturer(screen)).counts;
  const figures = `own answers ${isSame ? 'still marked' : 'lost'}, ${sumCounts(after)} answers from ${total + 1} phones`;
  report('reload, 60 s asleep, 30 s offline, late arrival', isSame && isDeepStrictEqual(after, expected), figures);
}

async function checkInvalidRequests(code: string, token: string, screen: ClassScreen): Promise<void> {
  const before = (await sendAsLecturer(screen)).counts;
  const bodies = createInvalidRequestBodies(code, token, screen.poll);
  const agent = new Agent({ keepAlive: true });
  let refused = 0;
  for (let index = 0; index < INVALID_REQUEST_COUNT; index++) {
    if ((await postJson(`${server.phones}phone`, bodies[index % bodies.length], agent)).status >= 400) refused++;
  }
  agent.destroy();
  const isSame = isDeepStrictEqual((await sendAsLecturer(screen)).counts, before);
  report(
    'nonsense',
    refused === INVALID_REQUEST_COUNT && isSame,
    `${refused} of ${INVALID_REQUEST_COUNT} refused, counts ${isSame ? 'as before' : 'changed'}`,
  );
}

async function checkTwoClasses(): Promise<void> {
  const keys = [`${LECTURER_KEY}2`, OTHER_LECTURER_KEY];
  const asked = await Promise.all(keys.map(async (key) => ask(await join(200, key), 'same name', LETTERS, key)));
  const wrong = await postJson(`${server.phones}phone`, { class: '000000' });
  const figures = `${asked.map(({ total }) => total).join(' and ')} answers, a wrong code gets ${JSON.stringify(wrong.body)}`;
  report('two classes of 200', asked.every(({ isRight }) => isRight) && wrong.status === 404, figures);
}

try {
  const phones = await join(PHONES, LECTURER_KEY);
  const refused = phones.filter(({ refusals }) => refusals.length > 0).length;
  const joined = phones.filter(({ line }) => line.screen !== null).length;
  report(
    'all from one address',
    joined === PHONES && (refused === 0 || PHONES > 500),
    `${joined} joined, ${refused} had to wait`,
  );
  await checkFiveQuestions(phones);
  await checkServerKill(phones);
  const greeting = server.printed;
  await checkPhoneInterruptions(phones);
  const { code } = await sendAsLecturer(createPollScreen(''));
  await postJson(`${server.page}class`, { key: LECTURER_KEY, isDoorOpen: true, screen: null });
  const { status } = await postJson(`${server.phones}phone`, { class: code });
  for (const phone of allPhones) phone.state = 'gone';
  await checkTwoClasses();
  const { writtenBytes } = readResourceUsage();
  const printed = server.printed.length - greeting.length;
  report(
    'after the end',
    status === 404 && printed + writtenBytes === 0,
    `the class gives ${status}, ${printed} characters printed after the greeting, ${writtenBytes} bytes written to disk`,
  );
} finally {
  for (const phone of allPhones) phone.state = 'gone';
  const files = await server.stop();
  report('in its folder', files.length === 0, `${files.length} files`);
}
