import { readdirSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { messages as buildMessages } from '#features/build-raft/texts/en/index.ts';
import { labels as buildLabels } from '#features/build-raft/texts/en/labels.ts';
import { messages as pictureTexts } from '#features/export/texts/en/index.ts';
import { labels as searchLabels } from '#features/find-run/texts/en/labels.ts';
import { messages as learnTexts } from '#features/learn/texts/en/index.ts';
import { lectures } from '#features/lecture/texts/en/lectures.ts';
import { messages as practiseTexts } from '#features/practise/texts/en/index.ts';
import { messages as ruleTexts } from '#features/rules/texts/en/index.ts';
import { labels as ruleLabels } from '#features/rules/texts/en/labels.ts';
import { listing } from '#languages/code/texts/en/listing.ts';
import { COURSE_PARTS, COURSE_STEP_KINDS } from '#scenario/library/course.ts';
import { ClassServerProcess } from '../../../plugins/class/test/class-harness.ts';
import { en as classTexts } from '../../../plugins/class/test/texts.ts';
import { createSampleTrace } from '../../../plugins/diagnose/test/own-raft/samples.ts';
import { toJsonLines } from '../../../plugins/diagnose/test/own-raft/trace-writer.ts';
import { experiments } from '../../../plugins/experiment/src/texts/en/experiments.ts';
import { en } from '../../english.ts';
import { expect } from '../fixture.ts';
import { pressUntil } from '../idle.ts';
import { createInputMethod } from '../input-methods.ts';
import { runPaletteCommand } from '../palette.ts';
import { advanceToQuestion, openFirstVisit, openPage, openScenePage } from '../raftlight.ts';
import { findClickPoint, messageTarget, serverTarget } from '../targets.ts';

export const SIZES = {
  smallPhone: { viewport: { width: 360, height: 740 }, hasTouch: true },
  phone: { viewport: { width: 390, height: 844 }, hasTouch: true },
  sideways: { viewport: { width: 844, height: 390 }, hasTouch: true },
  tablet: { viewport: { width: 768, height: 1024 }, hasTouch: true },
  largeTablet: { viewport: { width: 820, height: 1180 }, hasTouch: true },
  projector: { viewport: { width: 1024, height: 768 }, hasTouch: false },
  // These four are what a browser's toolbars leave of common screens.
  smallLaptop: { viewport: { width: 1280, height: 600 }, hasTouch: false },
  lowLaptop: { viewport: { width: 1366, height: 650 }, hasTouch: false },
  tallLaptop: { viewport: { width: 1440, height: 790 }, hasTouch: false },
  desktop: { viewport: { width: 1920, height: 950 }, hasTouch: false },
  narrowLaptop: { viewport: { width: 1280, height: 800 }, hasTouch: false },
  laptop: { viewport: { width: 1366, height: 768 }, hasTouch: false },
  wide: { viewport: { width: 1920, height: 1080 }, hasTouch: false },
} as const;
export type Size = keyof typeof SIZES;

export interface Screen {
  /** Brings a new page into this state, in which nothing may move. */
  readonly open: (page: Page) => Promise<unknown>;
  /** The selector of what the screen is for. It must be wholly in view. */
  readonly shows: string;
  readonly sizes: readonly Size[];
  readonly isDark?: boolean;
  /** Whether the audit also visits each of its tabs. */
  readonly hasTabs?: boolean;
  /** Whether `open` changes the page for good, with an init script or a second tab. */
  readonly needsFreshPage?: boolean;
  /** Whether it comes from a local server that `open` starts. */
  readonly hasOwnServer?: boolean;
  /** Whether what it shows depends on the machine's speed, so that it has no paint check. */
  readonly isUnsteady?: boolean;
  /** Findings of the audit that are intended here. Give the reason in a comment. */
  readonly accepts?: RegExp;
}

/** Between them, these two lie on both sides of nearly every breakpoint. */
const TOUCH = ['smallPhone', 'sideways', 'tablet'] as const;
const MOUSE = ['laptop', 'lowLaptop', 'projector', 'wide'] as const;
const COMMON = [...TOUCH, ...MOUSE] as const;
const PRESENTED = ['projector', 'laptop', 'wide'] as const;
const ALL = ['smallPhone', 'phone', 'sideways', 'tablet', 'projector', 'lowLaptop', 'laptop', 'wide'] as const;

/** The figures of a static page are drawn once, and shrink with the column. */
const SHRUNK_FIGURE_TEXT = /^text.* is only 1[01]\.\d px high$/;

const FREE_PLAY = '#/run?do=crash-S1@500ms&at=900ms';
const TYPED_LOGS = '# Homework 3\nS1: 1 1 2\nS2: 1 1 2 2\nS3: 1 1\nS4: 1 1 3\nS5: 1\nis entry 2 committed?';
const UNKNOWN_LOG = '001501 VOTE S1 is candidate, term 1\n001513 LEAD S1 now leads term 1 (2/3)';
const STALE_READ =
  'servers: A B C\nwith: reads=local\nA wins\nA commits x=1\nA is isolated\nB wins\nB commits x=2\nA reads x';

const FIGURE_7 = `L: 1 1 1 4 4 5 5 6 6 6
a: 1 1 1 4 4 5 5 6 6
b: 1 1 1 4
c: 1 1 1 4 4 5 5 6 6 6 6
d: 1 1 1 4 4 5 5 6 6 6 7 7
e: 1 1 1 4 4 4 4
f: 1 1 1 2 2 2 3 3 3 3 3`;
const OPEN_ENTRY = 'servers: 5\nS1 wins\nS1 appends x=1\nS1 replicates x=1 to S2\nS1 crashes\ncan x=1 be lost?';
const REFUSED_STEP = 'servers: A B C\nA wins\nA appends x=1\nA replicates x=1 to B\nA crashes\nC wins';
const PARTITION_QUESTION = 'servers: 5\nS2 wins\nS2 commits y=1\npartition S1 S2 | S3 S4 S5\nwho can win?';
const TWO_VOTES = 'servers: A B C\nbreak: voteTwice\nA wins with B';

const toScriptHash = (script: string): string => `#/run?script=${encodeURIComponent(script)}`;
const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first().click();
const visit = (address: string) => (page: Page) => page.goto(`./${address}`);

/** Opens a run, and then does something with it. */
function inRun(hash: string, act: (page: Page) => Promise<unknown>): Screen['open'] {
  return async (page) => {
    await openPage(page, hash);
    await act(page);
  };
}

const afterKey = (key: string) => inRun(FREE_PLAY, (page) => page.keyboard.press(key));
const afterCommand = (label: string) => inRun(FREE_PLAY, (page) => runPaletteCommand(page, label));
const openLegend = afterCommand(en.marks.legend);

/** Opens a scene at its first question, and gives the answer at this index, if any. */
function atQuestion(hash: string, answer?: number): Screen['open'] {
  return async (page) => {
    await openScenePage(page, hash);
    await advanceToQuestion(page);
    if (answer !== undefined) await page.locator('button.answer').nth(answer).click();
  };
}

/** Gives every animation frame the same time, so that the first visit plays but stays at its first moment. */
async function openStillFirstVisit(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const request = window.requestAnimationFrame.bind(window);
    window.requestAnimationFrame = (callback) => request(() => callback(0));
  });
  await openFirstVisit(page);
}

async function betAndSeeWinner(page: Page): Promise<void> {
  await openStillFirstVisit(page);
  await page.locator('.first-steps .button').nth(1).click();
  await pressUntil(page, 'ArrowRight', () => page.getByText(en.firstSteps.bet.again).isVisible());
}

async function clickMessage(page: Page): Promise<void> {
  const { x, y } = await findClickPoint(page, messageTarget(1, 2));
  await page.mouse.click(x, y);
}

async function diagnoseLogs(page: Page): Promise<void> {
  const folder = 'plugins/diagnose/test/logs/etcd-cluster';
  await page.goto('./#/diagnose');
  await page.locator('input[type=file]').setInputFiles(readdirSync(folder).map((name) => `${folder}/${name}`));
  await page.locator('.diagnose-chosen').waitFor();
}

async function tryNaiveRule(page: Page): Promise<void> {
  await page.goto('./#/practise');
  await page.getByRole('button', { name: ruleTexts.rules.questions.win }).click();
  await click(page, ruleTexts.rules.tryIt);
  await page.locator('.counterexample').first().waitFor();
}

async function seeVote(page: Page): Promise<void> {
  await betAndSeeWinner(page);
  await click(page, en.firstSteps.seeVote);
}

async function diagnoseFile(page: Page, name: string, text: string): Promise<void> {
  await page.goto('./#/diagnose');
  await page.locator('input[type=file]').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
}

async function diagnoseUnknownLog(page: Page): Promise<void> {
  await diagnoseFile(page, 'out.log', UNKNOWN_LOG);
  await page.locator('.describe-lines').waitFor();
}

async function compareWithPreVote(page: Page): Promise<void> {
  await runPaletteCommand(page, en.menus.settings);
  await page.getByRole('dialog').getByLabel(en.dialogs.settings.switches.preVote).check();
  await click(page, en.dialogs.settings.apply);
  await click(page, en.branches.compare);
}

async function askWhyNot(page: Page): Promise<void> {
  await createInputMethod('pointer', page).choose(serverTarget(3), en.whyNot.questions.lead);
  await page.locator('.whynot-condition').first().waitFor();
}

async function editRuleWhilePresenting(page: Page): Promise<void> {
  await openScenePage(page, '#/scene/tempting-vote-rule?m=stage&stop=2');
  await runPaletteCommand(page, ruleLabels.changeThis(ruleLabels.rules.vote));
}

async function stepThroughMistake(page: Page): Promise<void> {
  await page.goto('./#/experiment/bug-matchWholeLog');
  await click(page, listing.debug);
}

async function removeCodeLine(page: Page): Promise<void> {
  await stepThroughMistake(page);
  await page.locator('[data-row="vote.timer"] > .code-text').click();
  await click(page, listing.editing.remove);
}

async function selectServer(page: Page): Promise<void> {
  await page.keyboard.press('p');
  await page.locator('.story-row').first().waitFor();
  await page.locator('.cluster-drawing [data-server="2"]').click();
  await page.keyboard.press('Escape');
  await page.getByRole('tab', { name: en.shell.details }).click();
}

async function planCourse(page: Page): Promise<void> {
  const shortLecture = lectures.readyMade['short-lecture'].title;
  await page.goto('./#/teach');
  await click(page, learnTexts.learn.moreFor(shortLecture));
  await click(page, `${en.topbar.share}: ${shortLecture}`);
  await page.getByText(pictureTexts.figures.course.print).click();
}

async function joinClass(page: Page): Promise<void> {
  const server = await new ClassServerProcess().start();
  page.once('close', () => void server.stop());
  const projector = await page.context().newPage();
  await projector.setViewportSize(SIZES.laptop.viewport);
  await projector.goto(`${server.page}#/scene/first-election?p=class`);
  const code = (await projector.locator('.class-invitation strong').innerText()).replace(/\D/g, '');
  await projector.getByRole('dialog').getByRole('button', { name: en.menus.present, exact: true }).click();
  await advanceToQuestion(projector);

  await page.goto(server.phones + code);
  await page.locator('#option0').click();
  await page.getByText(classTexts.theClass.phone.counted).waitFor();
}

async function countHands(page: Page): Promise<void> {
  await openScenePage(page, '#/scene/first-election');
  await runPaletteCommand(page, classTexts.theClass.command);
  await click(page, classTexts.theClass.count);
  await page.getByRole('dialog').getByRole('button', { name: en.menus.present, exact: true }).click();
  await advanceToQuestion(page);
}

async function finishElections(page: Page): Promise<void> {
  await page.goto('./#/scene/election-timeout/t30?stop=2');
  await page.locator('.elections-said [role="status"]:not(:empty)').waitFor({ state: 'attached' });
}

async function finishPartOne(page: Page): Promise<void> {
  const passed = COURSE_PARTS[0].chapters.flatMap(({ id }) => COURSE_STEP_KINDS.map((kind) => `${id}/${kind}`));
  await page.addInitScript((stored) => localStorage.setItem('raftlight.course', stored), JSON.stringify(passed));
  await page.goto('./#/learn/recap');
}

async function editLecture(page: Page): Promise<void> {
  await page.goto('./#/teach');
  await click(page, `${lectures.editCopy}: ${lectures.readyMade['short-lecture'].title}`);
}

/** Opens a screen whose run or questions are seeded by the time of day, with the same seed every time. */
function withFixedSeed(address: string, button: string): Screen['open'] {
  return async (page) => {
    await page.addInitScript(() => {
      Date.now = () => 1_700_000_000_000;
    });
    await page.goto(`./${address}`);
    await click(page, button);
  };
}

/** Every screen that is audited. The key names its test and its screenshots. */
export const SCREENS: { readonly [name: string]: Screen } = {
  // The run
  'first-visit': { open: openStillFirstVisit, shows: '.first-steps', sizes: ALL, needsFreshPage: true },
  'after-a-bet': {
    open: betAndSeeWinner,
    shows: '.first-steps .quiet',
    sizes: ['phone', ...TOUCH],
    needsFreshPage: true,
  },
  'vote-step-by-step': {
    open: seeVote,
    shows: '.story-row[aria-current]',
    sizes: ['smallPhone'],
    needsFreshPage: true,
  },
  debugger: {
    open: afterKey('p'),
    shows: '.event-card',
    sizes: [...TOUCH, 'laptop', 'wide'],
    hasTabs: true,
  },
  comparison: { open: inRun(FREE_PLAY, compareWithPreVote), shows: '.topbar', sizes: ['smallPhone', ...MOUSE] },
  'why-not': {
    open: inRun('#/run?at=400ms', askWhyNot),
    shows: '.topbar',
    sizes: ['smallPhone', 'tablet', 'laptop'],
    isUnsteady: true,
    // These are links within a sentence.
    accepts: /^button “(event \d+|the start).* is too small to tap/,
  },
  choices: { open: afterKey('n'), shows: '.action-bar', sizes: ['smallPhone', 'laptop'] },
  'selected-server': { open: inRun(FREE_PLAY, selectServer), shows: '.action-bar', sizes: MOUSE },

  // The course
  question: {
    open: atQuestion('#/scene/when-it-is-done?list=course'),
    shows: 'button.answer',
    sizes: COMMON,
  },
  'question-about-servers': { open: atQuestion('#/scene/who-could-win'), shows: '.answers-taps', sizes: TOUCH },
  'right-answer': { open: atQuestion('#/scene/when-it-is-done?list=course', 2), shows: '.headline-next', sizes: TOUCH },
  'wrong-answer': { open: atQuestion('#/scene/when-it-is-done?list=course', 1), shows: '.headline-next', sizes: TOUCH },
  'wrong-answer-dark': {
    open: atQuestion('#/scene/shared-voter', 0),
    shows: '.headline-next',
    sizes: ['phone', 'laptop'],
    isDark: true,
  },
  playlist: {
    open: visit('#/scene/two-leaders?list=lecture-45'),
    shows: `nav[aria-label="${en.playlists.region}"]`,
    sizes: TOUCH,
  },
  task: { open: visit('#/task/remove-an-entry'), shows: '.task-main', sizes: COMMON },
  'question-about-a-snapshot': {
    open: atQuestion('#/scene/too-far-behind?list=course-2'),
    shows: 'button.answer',
    sizes: ['smallPhone', 'laptop'],
  },
  'question-about-members': {
    open: atQuestion('#/scene/old-and-new?list=course-2'),
    shows: 'button.answer',
    sizes: ['smallPhone', 'laptop'],
  },
  'question-about-a-session': {
    open: atQuestion('#/scene/asked-twice?list=course-2'),
    shows: 'button.answer',
    sizes: ['smallPhone', 'laptop'],
  },
  'task-with-members': {
    open: visit('#/task/outlive-the-majority'),
    shows: '.task-main',
    sizes: ['smallPhone', 'laptop'],
  },
  'task-with-hint': {
    open: inRun('#/task/outlive-the-majority', async (page) => {
      await click(page, practiseTexts.tasks.hint);
      await click(page, en.actionBar.sendShort('y=1'));
    }),
    shows: '.task-card [role="status"]:not(:empty)',
    sizes: ['smallPhone', 'phone'],
  },
  'solved-task': {
    open: visit('#/task/two-leaders?do=cut-off-S1@e0&event=200'),
    shows: '.headline[data-verdict="right"]',
    sizes: TOUCH,
  },
  'rule-exercise': { open: tryNaiveRule, shows: '.topbar', sizes: COMMON },
  'rule-beside-raft': {
    open: async (page) => {
      await tryNaiveRule(page);
      await click(page, en.story.counterexample.raft);
      await page.locator('.counterexample-raft').scrollIntoViewIfNeeded();
    },
    shows: '.counterexample-raft',
    sizes: ['smallPhone'],
    // The page has been scrolled past the rule and its button.
    accepts: /^button.button.primary .* is out of sight/,
  },
  'small-protocol': { open: visit('#/scene/vector-clocks?stop=3'), shows: '.headline-next', sizes: TOUCH },
  elections: { open: finishElections, shows: '.headline', sizes: [...TOUCH, 'laptop'] },
  'vote-code': { open: visit('#/scene/request-vote-slide?stop=1'), shows: '.headline', sizes: TOUCH },
  'two-clocks': { open: visit('#/scene/term-is-a-clock?stop=3'), shows: '.headline', sizes: TOUCH },
  lab: {
    open: withFixedSeed('#/practise', practiseTexts.practise.lab.start),
    shows: '.headline',
    sizes: TOUCH,
    needsFreshPage: true,
  },

  // Scripts
  'script-answer': {
    open: visit(toScriptHash(TYPED_LOGS)),
    shows: '.script-note',
    sizes: ['phone', ...COMMON],
  },
  'script-stale-read': {
    open: visit(toScriptHash(STALE_READ)),
    shows: '.script-violation',
    sizes: ['phone', 'laptop'],
  },
  'typed-logs': {
    open: visit(toScriptHash(FIGURE_7)),
    shows: '.log-answer svg',
    sizes: COMMON,
  },
  endings: {
    open: inRun(toScriptHash(FIGURE_7), (page) => page.locator('[data-open-entry]').first().click()),
    shows: '.ending-cards > :first-child',
    // The cards scroll into view when they open, so the page must not be resized.
    sizes: ['smallPhone', 'laptop'],
  },
  'script-refused': { open: visit(toScriptHash(REFUSED_STEP)), shows: '.script-note', sizes: ['phone', ...TOUCH] },
  'script-versions': {
    open: inRun(toScriptHash(REFUSED_STEP), async (page) => {
      await page.getByRole('tab', { name: en.shell.story }).click();
      await page.getByRole('button', { name: en.workbench.change('B appends index 1') }).press('Delete');
      await page.locator('.cm-line').last().click();
      await click(page, en.branches.compare);
      await expect(page.locator('.comparison-head')).toContainText(en.branches.side.partAtLine(4));
    }),
    shows: '.comparison-head',
    sizes: ['laptop', 'wide'],
  },
  'script-search': {
    open: inRun(toScriptHash(TWO_VOTES), async (page) => {
      await click(page, searchLabels.breakScript);
      await page.locator('.script-search pre').waitFor();
    }),
    shows: '.script-search .button',
    sizes: ['smallPhone', 'laptop'],
    isUnsteady: true,
  },
  'script-help': {
    open: inRun(toScriptHash(REFUSED_STEP), (page) => click(page, en.scriptEditor.help)),
    shows: '.script-sheet',
    sizes: TOUCH,
  },
  'build-raft-homework': {
    open: async (page) => {
      await page.goto('./#/teach');
      await page.getByRole('button', { name: lectures.homework.set }).click();
      await page.getByRole('button', { name: buildLabels.homework }).click();
    },
    shows: 'dialog .share-link',
    sizes: ['smallPhone', 'laptop'],
  },
  'build-raft-hand-in': {
    open: async (page) => {
      await visit('#/build?due=5')(page);
      await page.getByRole('button', { name: buildMessages.build.handIn }).click();
    },
    shows: 'dialog .share-link',
    sizes: ['smallPhone', 'laptop'],
  },
  grading: {
    open: async (page) => {
      await page.goto('./#/teach/grading');
      const list = 'Name,Link\nAda Lovelace,#/task/new-leader?do=time-out-S3@20ms\nBo,#/task/new-leader\nCy,';
      const file = { name: 'class.csv', mimeType: 'text/csv', buffer: Buffer.from(list) };
      await page.locator('.grading-drop input').first().setInputFiles(file);
    },
    shows: '.grading-summary',
    sizes: ['smallPhone', 'laptop'],
  },
  'build-raft': { open: visit('#/build/5'), shows: '.build-task li:first-child', sizes: COMMON },

  // Presenting and embedding
  'presenting-question': {
    open: atQuestion('#/scene/old-term-trap?m=stage'),
    shows: '.answer',
    sizes: PRESENTED,
  },
  'presenting-code': {
    open: async (page) => {
      await visit(`${toScriptHash('S1 wins\nS1 commits x=1 with S2\nS1 crashes\nS3 tries to become leader')}&m=stage`)(
        page,
      );
      await page.locator('.presentation-foot [aria-keyshortcuts="S"]').click();
    },
    shows: '.code-handler',
    sizes: PRESENTED,
  },
  'presenting-on-a-tablet': {
    open: visit('#/scene/old-term-trap?stop=7&m=stage'),
    shows: 'button.answer',
    sizes: ['largeTablet', 'tablet'],
  },
  'presenting-script': {
    open: visit(`${toScriptHash(TYPED_LOGS)}&m=stage`),
    shows: '.log-answer svg',
    sizes: PRESENTED,
  },
  'embedded-partition-question': {
    open: visit(`${toScriptHash(PARTITION_QUESTION)}&m=embed`),
    shows: '.log-answer svg',
    sizes: ['smallPhone', 'phone', 'sideways'],
  },
  'closing-logs': {
    open: visit('#/scene/last-trap?stop=9'),
    shows: '.stop-figure svg',
    sizes: ['phone', 'smallLaptop', 'tallLaptop'],
  },
  // The last of the three frames is partly in sight, and scrolls.
  'closing-logs-that-scroll': {
    open: visit('#/scene/last-trap?stop=9'),
    shows: '.stop-figure .panel-caption',
    sizes: ['smallPhone'],
  },
  'closing-rings': {
    open: visit('#/scene/one-vote-per-term?stop=10&m=embed'),
    shows: '.stop-figure svg',
    sizes: ['phone', 'lowLaptop'],
  },
  'presented-closing-figure': {
    open: visit('#/scene/old-term-trap?stop=13&m=stage'),
    shows: '.stop-figure svg',
    sizes: PRESENTED,
  },
  'presenting-long-logs': {
    open: visit(`${toScriptHash(`${FIGURE_7}\nL wins`)}&m=stage`),
    shows: '.log-table',
    sizes: PRESENTED,
  },
  'presenting-script-answer': {
    open: inRun(`${toScriptHash(OPEN_ENTRY)}&m=stage`, (page) => page.locator('button.answer').first().click()),
    shows: '.answer.right',
    sizes: PRESENTED,
  },
  'presenting-rule': { open: editRuleWhilePresenting, shows: '.rule-pane h2', sizes: PRESENTED },
  'presenting-story': {
    open: inRun(`${FREE_PLAY}&m=stage`, (page) => page.keyboard.press('t')),
    shows: '.story-row',
    sizes: PRESENTED,
  },
  'presenting-to-a-class': { open: countHands, shows: '.answer', sizes: PRESENTED },
  'class-phone': { open: joinClass, shows: '#option0', sizes: TOUCH, hasOwnServer: true, needsFreshPage: true },
  'scene-editor': {
    open: afterCommand(en.menus.author),
    shows: '.editor-outline',
    sizes: PRESENTED,
  },
  embedded: { open: visit('#/scene/split-vote?m=embed&stop=2'), shows: '.embed-bar', sizes: ['projector'] },

  // Menus and dialogs
  menu: {
    open: inRun(FREE_PLAY, (page) => click(page, en.topbar.more)),
    shows: '[role="menu"]',
    // A menu is placed when it opens, so it must not be resized.
    sizes: ['smallPhone', 'laptop'],
  },
  'server-menu': {
    open: inRun(FREE_PLAY, (page) => page.locator('.cluster-drawing [data-server="2"]').click()),
    shows: '[role="menu"]',
    sizes: ['smallPhone'],
  },
  'message-card': {
    open: inRun('#/run?servers=3&do=time-out-S1@0ms&at=5ms', clickMessage),
    shows: '.message-card',
    sizes: ['smallPhone', 'laptop'],
  },
  settings: { open: afterCommand(en.menus.settings), shows: 'dialog[open]', sizes: COMMON },
  'presenting-settings': {
    open: inRun(`${FREE_PLAY}&m=stage`, (page) => runPaletteCommand(page, en.menus.settings)),
    shows: 'dialog[open]',
    sizes: PRESENTED,
  },
  share: { open: afterCommand(en.menus.share), shows: 'dialog[open]', sizes: TOUCH },
  legend: { open: openLegend, shows: '.legend li:first-child', sizes: ['smallPhone', 'laptop'] },
  'legend-sideways': { open: openLegend, shows: '.legend li:first-child', sizes: ['sideways'] },
  help: { open: afterCommand(en.menus.help), shows: 'dialog[open]', sizes: TOUCH },
  partition: { open: afterCommand(en.menus.partition), shows: 'dialog[open]', sizes: TOUCH },
  'save-picture': { open: afterCommand(en.menus.picture), shows: 'dialog[open]', sizes: COMMON },
  'palette-dark': {
    open: afterKey('Control+k'),
    shows: '.palette-input',
    sizes: ['laptop'],
    isDark: true,
  },

  // Pages
  learn: { open: visit('#/learn'), shows: '.place h1', sizes: COMMON },
  'learn-after-a-task': {
    open: inRun('#/task/three-are-enough', (page) => runPaletteCommand(page, en.topbar.places.learn)),
    shows: '.topbar-back',
    sizes: ['smallPhone'],
  },
  library: { open: visit('#/learn/scenes'), shows: '.place h1', sizes: COMMON },
  recap: { open: visit('#/learn/recap'), shows: '.place h1', sizes: TOUCH },
  'recap-after-part-one': {
    open: finishPartOne,
    shows: '.recap-score',
    sizes: ['smallPhone', 'laptop'],
    needsFreshPage: true,
  },
  'library-of-snapshots': { open: visit('#/learn/snapshots'), shows: '.place h1', sizes: ['smallPhone', 'laptop'] },
  'lecture-editor': { open: editLecture, shows: '.filmstrip', sizes: ['smallPhone', 'laptop'] },
  'course-plan': {
    open: planCourse,
    shows: 'dialog[open]:has(.course-plan)',
    sizes: ['laptop'],
    // The link is there to be copied, not read.
    accepts: /^textarea.share-link.* scrolls in a slit/,
  },
  'question-sheet': {
    open: withFixedSeed('#/practise/questions', practiseTexts.randomQuestions.sheet),
    shows: '.topbar',
    sizes: TOUCH,
    needsFreshPage: true,
  },
  practise: { open: visit('#/practise'), shows: '.place h1', sizes: COMMON },
  teach: { open: visit('#/teach'), shows: '.place h1', sizes: COMMON },
  diagnose: { open: visit('#/diagnose'), shows: '.place h1', sizes: COMMON },
  'diagnose-report': {
    open: diagnoseLogs,
    shows: 'h1',
    sizes: COMMON,
    // A server enters term 6 just before it stops, so the two marks overlap on the time axis.
    accepts: /^text “6” lies under circle$/,
  },
  'describe-logs': { open: diagnoseUnknownLog, shows: '.topbar', sizes: TOUCH },
  'own-raft': {
    open: (page) => diagnoseFile(page, 'my.jsonl', toJsonLines(createSampleTrace(['forgetTailOnRestart']))),
    shows: '.trace-outcomes',
    sizes: MOUSE,
  },
  search: { open: visit('#/search'), shows: '.place h1', sizes: COMMON, isUnsteady: true },
  'search-script': {
    open: async (page) => {
      await page.goto('./#/search?servers=3&break=voteTwice&find=electionSafety');
      await page.getByRole('button', { name: en.story.counterexample.play }).waitFor();
    },
    shows: '.counterexample-names',
    sizes: ['smallPhone', 'laptop'],
    isUnsteady: true,
  },
  demonstration: {
    open: visit('#/experiment/bug-commitOldTerm'),
    shows: '.code-diff',
    sizes: ['smallPhone', 'laptop'],
  },
  'wrong-line': { open: stepThroughMistake, shows: '.code-view', sizes: ['smallPhone', 'laptop'] },
  'code-editor': {
    open: inRun('#/run?servers=3&at=300ms', (page) => runPaletteCommand(page, en.menus.editCode)),
    shows: '.program-editor',
    sizes: ['smallPhone', 'laptop'],
  },
  'edited-code': {
    open: removeCodeLine,
    shows: '.code-verdict [data-tone="failed"]',
    sizes: ['smallPhone', 'laptop', 'narrowLaptop'],
  },
  'demonstration-timed': {
    open: visit('#/experiment/bug-countUnwritten'),
    shows: '.code-diff',
    sizes: ['smallPhone', 'laptop'],
  },
  demonstrations: {
    open: visit('#/learn/bugs'),
    shows: '.learn-symptom-list li:first-child',
    sizes: ['smallPhone', 'laptop'],
  },
  experiment: {
    open: async (page) => {
      await page.goto('./#/experiment');
      await page.locator('.experiment-plot').waitFor();
      await click(page, experiments.stop);
    },
    isUnsteady: true,
    shows: '.place h1',
    sizes: TOUCH,
  },
  article: {
    open: (page) => page.goto('./article/', { waitUntil: 'networkidle' }),
    shows: 'h1',
    sizes: COMMON,
    accepts: SHRUNK_FIGURE_TEXT,
  },
  'article-part-two': {
    open: (page) => page.goto('./article-2/', { waitUntil: 'networkidle' }),
    shows: 'h1',
    sizes: COMMON,
    accepts: SHRUNK_FIGURE_TEXT,
  },
  'scene-page': {
    open: visit('scene/split-vote/'),
    shows: 'h1',
    sizes: [...TOUCH, 'laptop'],
    accepts: SHRUNK_FIGURE_TEXT,
  },
};
