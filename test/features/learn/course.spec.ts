import { pathToFileURL } from 'node:url';
import { labels as learnLabels } from '#features/learn/texts/en/labels.ts';
import { messages as ruleTexts } from '#features/rules/texts/en/index.ts';
import { COURSE_CHAPTERS, COURSE_PARTS } from '#scenario/library/course.ts';
import { expect, test } from '../../browser/fixture.ts';
import { pressUntil } from '../../browser/idle.ts';
import { ANY, startingWith } from '../../text-patterns.ts';
import { en } from './texts.ts';
import { finishFirstVisit, walkCourse } from './walk.ts';

test.use({ viewport: { width: 1366, height: 768 } });

// This plays in real time. demonstration.spec.ts follows the same steps on a virtual clock.
test('the first visit leads to the course', { tag: '@release' }, async ({ page }) => {
  await page.goto('./');
  await finishFirstVisit(page);
  await expect(page.locator('.course')).toBeVisible();
});

test('Continue leads through the whole course', { tag: '@release' }, async ({ page }) => {
  test.slow();
  await page.goto('./#/learn');
  const steps: string[] = [];
  const visit: Parameters<typeof walkCourse>[1] = async (screen) => {
    if (screen === 'stop') return;
    const isPage = ['course', 'article', 'recap'].includes(screen);
    // The rule editor is known by its question.
    const heading =
      screen === 'rule'
        ? page.locator('.rule-pane h2')
        : page.getByRole('link', { name: startingWith(en.course.position(ANY, ANY)) });
    const step = `${screen} ${isPage ? new URL(page.url()).hash : await heading.textContent()}`;
    if (steps.at(-1) !== step) steps.push(step);
  };
  await walkCourse(page, visit);
  await page.getByRole('button', { name: en.course.goOn(9) }).click();
  await page.waitForURL(/article-2/);
  await walkCourse(page, visit);

  const chapters = COURSE_CHAPTERS.map(({ article, rule }, index) => [
    `article #${article}`,
    ...['question', 'task'].map((kind) => `${kind} ${en.course.position(index + 1, 11)}`),
    ...(rule ? [`rule ${ruleTexts.rules.questions[rule]}`] : []),
  ]);
  const partTwo = COURSE_PARTS[0].chapters.length;
  expect(steps.slice(1, -1)).toEqual(chapters.toSpliced(partTwo, 0, ['recap #/learn/recap']).flat());

  await page.getByRole('link', { name: en.topbar.places.learn }).click();
  // Every part was read and every scene answered. The tasks and rules were skipped.
  await expect(page.locator('.course-step:is(.done, .missed)')).toHaveCount(25);
  await expect(page.locator('.course [aria-current]')).toHaveCount(0);
});

test('the end of the course asks the missed questions again, and keeps those that are missed twice', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.addInitScript(() => {
    localStorage['raftlight.answers'] ??=
      '{"two-leaders":{"4":false,"6":true,"99":false},"first-election":{"1":false}}';
  });
  const press = (name: string) => page.getByRole('button', { name }).click();
  await page.goto('./#/learn/recap');
  await press(en.learn.askAgain(2));
  await press('voting for S1 restarts the timer');
  await press(learnLabels.toSequel);
  await press('Both, because');
  await press(learnLabels.toRecap);

  await press(en.learn.askAgain(1));
  await press('its side has three servers');
  await press(learnLabels.toRecap);
  await expect(page.locator('.place .primary')).toHaveText(en.learn.toPractise);
});

test('the single file has no article, so its course begins with a scene', { tag: '@release' }, async ({ browser }) => {
  const page = await browser.newPage();
  await page.goto(`${pathToFileURL('dist/raftlight.html').href}#/learn`);
  await page.getByRole('button', { name: en.course.start(1) }).click();
  await expect(page.locator('.topbar-title')).toHaveText('Same log, same state');
  await page.close();
});

test('T shows the story as the recap of a scene of the lecture, and the clicker goes on', async ({ page }) => {
  await page.goto('./#/scene/up-to-date-log?list=short-lecture&m=stage&stop=5');
  await expect(page.locator('.headline')).toContainText('Voters compare');
  await page.keyboard.press('t');
  await expect(page.locator('.region')).toContainText(/refuse ?to ?vote ?for ?S5/);
  await page.keyboard.press('ArrowRight');
  await expect(page).toHaveURL(/last-trap/);
  await expect(page.locator('.cluster-drawing')).toBeVisible();
});

test('the second lecture can be given with the clicker alone, through its scenes and scripts', {
  tag: '@release',
}, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/scene/too-far-behind?list=short-lecture-2&m=stage');
  const headline = page.getByRole('region', { name: en.narration.region });
  const landmarks = [/Could S3 win/, /joint configuration committed/, /Can S1 win an election/, /lease/];

  for (const landmark of landmarks) {
    await pressUntil(page, 'ArrowRight', async () => landmark.test(await headline.innerText()));
  }
  await expect(page).toHaveURL(/scene\/lease/);
});
