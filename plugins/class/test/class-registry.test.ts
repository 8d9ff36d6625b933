import { describe, expect, it } from 'vitest';
import { ClassRegistry } from '../src/command/class-registry.ts';
import { PhoneClient, type PhoneSession } from '../src/command/phone.ts';
import { CLASS_SERVER_LIMITS, type ClassScreen } from '../src/model/protocol.ts';
import { createPollScreen, createQuestionView, LECTURER_KEY, OTHER_LECTURER_KEY, withCounts } from './support.ts';

/** A class server running in virtual time, connected to the real phone client code. */
class ClassFixture {
  nowMs = 1_000_000;
  classes = new ClassRegistry(() => this.nowMs);
  readonly received: unknown[] = [];

  restart(): void {
    this.classes = new ClassRegistry(() => this.nowMs);
  }

  lead(screen: ClassScreen = createPollScreen('one'), key = LECTURER_KEY, isDoorOpen = true) {
    const led = this.classes.handleLecturerRequest({ key, isDoorOpen, screen });
    if (!led.ok || led.value === null) throw new Error('the class is not open');
    return withCounts(led.value, screen);
  }

  async phone(remembered: PhoneSession): Promise<PhoneClient> {
    const phone = new PhoneClient(structuredClone(remembered), (asks) => {
      const heard = this.classes.handlePhoneRequest(asks);
      this.received.push(heard);
      return Promise.resolve(heard.ok ? heard.value : { refused: heard.error });
    });
    await phone.sync();
    return phone;
  }

  phones(count: number, code: string): Promise<PhoneClient[]> {
    return Promise.all(Array.from({ length: count }, () => this.phone({ class: code })));
  }
}

async function openClass() {
  const hall = new ClassFixture();
  const { code } = hall.lead();
  return { hall, code, phone: await hall.phone({ class: code }) };
}

describe('a phone', () => {
  it('is counted once, with its last answer, also after a reload', async () => {
    const { hall, phone } = await openClass();
    await Promise.all([phone.choose(0), phone.choose(2)]);
    const reloaded = await hall.phone(phone.remembered);
    expect(reloaded.chosen).toBe(2);
    expect(hall.lead()).toMatchObject({ phones: 1, counts: [{ 2: 1 }] });
  });

  it('cannot answer after the class has moved on, and is told so immediately', async () => {
    const { hall, phone } = await openClass();
    await phone.choose(1);
    const closed = createPollScreen('one', undefined, false);
    hall.lead(closed);
    await phone.choose(0);
    expect(phone).toMatchObject({ counted: 1, screen: { isOpen: false } });
    expect(hall.lead(closed).counts).toEqual([{ 1: 1 }]);
  });

  it('starts a second round without an answer, and the first round keeps its own', async () => {
    const { hall, phone } = await openClass();
    await phone.choose(1);
    hall.lead(createPollScreen('two'));
    await phone.sync();
    expect([phone.chosen, hall.lead(createPollScreen('two')).counts, hall.lead().counts]).toEqual([
      null,
      [{}],
      [{ 1: 1 }],
    ]);
  });

  it('shows its first answer for the verdict if it has skipped the second round', async () => {
    const { hall, phone } = await openClass();
    await phone.choose(1);
    const second = { ...createPollScreen('two'), firstRound: 'one' };
    hall.lead(second);
    await phone.sync();
    expect(phone.chosen).toBeNull();

    hall.lead({ ...second, isOpen: false, right: 1 });
    await phone.sync();
    expect(phone).toMatchObject({ chosen: 1, counted: 1, screen: { right: 1 } });
  });

  it('gets the view of its own group only, and no count', async () => {
    const hall = new ClassFixture();
    const screen = createPollScreen(
      'one',
      ['S1', 'S2', 'S3'].map((title) => ({ ...createQuestionView('one', ['Yes', 'No']), title })),
    );
    const phones = await hall.phones(9, hall.lead(screen).code);
    await Promise.all(phones.map((phone) => phone.choose(phone.screen?.view.title === 'S2' ? 1 : 0)));
    expect(hall.lead(screen).counts).toEqual([{ 0: 3 }, { 1: 3 }, { 0: 3 }]);
    for (const heard of hall.received) expect(JSON.stringify(heard)).not.toMatch(/counts|phones|"S\d".*"S\d"/);
  });

  it('cannot choose its own number or group, nor use the token of another class', async () => {
    const { hall, code, phone } = await openClass();
    const { token = '' } = phone.remembered;
    const other = hall.lead(createPollScreen('one'), OTHER_LECTURER_KEY).code;
    const tries = [
      { class: code, token: token.replace(/^0/, '1') },
      { class: code, token: 'mine' },
      { class: other, token },
    ];
    expect(tries.map((asks) => hall.classes.handlePhoneRequest(asks))).toEqual(
      tries.map(() => ({ ok: false, error: 'nonsense' })),
    );
  });

  it('is told that a code is wrong, and never reaches another class', async () => {
    const { hall, phone } = await openClass();
    const other = await hall.phone({ class: hall.lead(createPollScreen('one'), OTHER_LECTURER_KEY).code });
    await Promise.all([phone.choose(0), other.choose(1)]);
    expect([hall.lead().counts, hall.lead(createPollScreen('one'), OTHER_LECTURER_KEY).counts]).toEqual([
      [{ 0: 1 }],
      [{ 1: 1 }],
    ]);
    expect((await hall.phone({ class: '000000' })).problem).toBe('noClass');
  });

  it('gets a link to this server or to the public copy, and to no other site', () => {
    const screen = { ...createPollScreen('one'), home: '#/run/abc' };
    const homeAt = (classes: ClassRegistry) => {
      const led = classes.handleLecturerRequest({ key: LECTURER_KEY, isDoorOpen: true, screen });
      const heard = classes.handlePhoneRequest({ class: led.ok ? led.value?.code : '' });
      return heard.ok ? heard.value.screen?.home : null;
    };
    expect(homeAt(new ClassRegistry(Date.now))).toMatch(/^run\/\w+\/#\/run\/abc$/);
    expect(homeAt(new ClassRegistry(Date.now, 'https://example.org/raft/'))).toBe('https://example.org/raft/#/run/abc');
    expect(
      new ClassRegistry(Date.now).handleLecturerRequest({
        key: LECTURER_KEY,
        isDoorOpen: true,
        screen: { ...screen, home: '//example.org' },
      }).ok,
    ).toBe(false);
  });
});

describe('after a server restart', () => {
  it('the same key recovers the code, groups and answers, even if joining is closed', async () => {
    const hall = new ClassFixture();
    const screen = createPollScreen('one', [
      createQuestionView('one', ['Yes', 'No']),
      createQuestionView('one', ['Yes', 'No']),
    ]);
    const { code } = hall.lead(screen);
    const phones = await hall.phones(4, code);
    await Promise.all(phones.map((phone, index) => phone.choose(index % 2)));
    hall.restart();
    expect(hall.lead(screen, LECTURER_KEY, false)).toMatchObject({ code, counts: [{}, {}] });
    for (const phone of phones.reverse()) await phone.sync();
    expect(hall.lead(screen).counts).toEqual([{ 0: 2 }, { 1: 2 }]);
  });

  it('another key gets neither the code nor the phones', async () => {
    const { hall, code, phone } = await openClass();
    hall.restart();
    expect(hall.lead(createPollScreen('one'), OTHER_LECTURER_KEY).code).not.toBe(code);
    await phone.sync();
    expect(phone.problem).toBe('noClass');
  });
});

describe('the limits', () => {
  it('let a full class join at once, throttle further joins, and stop at a thousand phones', async () => {
    const hall = new ClassFixture();
    const { code } = hall.lead();
    const problems = async (count: number) => (await hall.phones(count, code)).flatMap(({ problem }) => problem ?? []);
    expect(await problems(CLASS_SERVER_LIMITS.newAtOnce + 1)).toEqual(['busy']);
    hall.nowMs += 1_000;
    expect(await problems(CLASS_SERVER_LIMITS.newPerSecond + 1)).toEqual(['busy']);
    hall.nowMs += 10_000;
    expect(
      await problems(CLASS_SERVER_LIMITS.phones - CLASS_SERVER_LIMITS.newAtOnce - CLASS_SERVER_LIMITS.newPerSecond + 1),
    ).toEqual(['full']);
  });

  it('reject new phones while joining is closed', async () => {
    const { hall, code, phone } = await openClass();
    hall.lead(createPollScreen('one'), LECTURER_KEY, false);
    const late = await hall.phone({ class: code });
    await phone.sync();
    expect([phone.problem, late.problem]).toEqual([null, 'door']);
    hall.lead();
    await late.sync();
    expect(late.problem).toBeNull();
  });

  it('free the slot of an idle phone, and keep its vote', async () => {
    const { hall, code, phone } = await openClass();
    await phone.choose(1);
    hall.nowMs += CLASS_SERVER_LIMITS.silentMs;
    hall.classes.evictIdle();
    expect(hall.lead()).toMatchObject({ phones: 0, counts: [{ 1: 1 }] });
    expect((await hall.phone({ class: code })).remembered.token).toMatch(/^0\./);
    await phone.sync();
    expect(hall.lead()).toMatchObject({ phones: 2, counts: [{ 1: 1 }] });
  });

  it('end a class that no lecturer has used for three hours, whatever its phones do', async () => {
    const { hall, phone } = await openClass();
    for (const [laterMs, problem] of [
      [CLASS_SERVER_LIMITS.unusedMs - 1, null],
      [1, 'noClass'],
    ] as const) {
      hall.nowMs += laterMs;
      hall.classes.evictIdle();
      await phone.sync();
      expect(phone.problem).toBe(problem);
    }
  });

  it('reject one class too many, and retain nothing of one that has ended', () => {
    const hall = new ClassFixture();
    const codes = Array.from(
      { length: CLASS_SERVER_LIMITS.classes },
      (_, index) => hall.lead(createPollScreen('one'), `${LECTURER_KEY}${index}`).code,
    );
    expect(new Set(codes).size).toBe(CLASS_SERVER_LIMITS.classes);
    expect(
      hall.classes.handleLecturerRequest({ key: LECTURER_KEY, isDoorOpen: true, screen: createPollScreen('one') }),
    ).toEqual({
      ok: false,
      error: 'full',
    });
    codes.forEach(
      (_, index) =>
        void hall.classes.handleLecturerRequest({ key: `${LECTURER_KEY}${index}`, isDoorOpen: true, screen: null }),
    );
    expect(hall.classes.size).toBe(0);
  });
});
