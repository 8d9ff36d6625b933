import { readdirSync, readFileSync } from 'node:fs';
import { en } from '#texts/en/index.ts';
import { expect, test } from '../../browser/fixture.ts';

test.use({ restartsPage: true, serviceWorkers: 'block' });

test('the first search loads the texts, and a result opens its section of the article', async ({ page }) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  await page.goto('./#/learn/scenes');
  await expect(page.locator('.place-picture > svg').first()).toBeVisible();
  expect(requested.join()).not.toContain('/assets/search/');

  await page.getByRole('searchbox').fill('trusting clocks');
  await page.getByRole('button', { name: 'Trusting the clock' }).click();
  await expect(page.locator('h2:target')).toHaveText('Trusting the clock');
});

test('without the texts that a class withholds, the search finds keywords', { tag: '@fresh' }, async ({ page }) => {
  await page.route('**/assets/search/*', (route) =>
    route.fulfill({ contentType: 'text/javascript', body: 'throw new Error()' }),
  );
  await page.goto('./#/learn/scenes?q=TimeoutNow');
  await expect(page.getByText(en.palette.partial)).toBeVisible();
  await expect(page.locator('.scene-title').first()).toContainText('Handing over leadership');
});

test('no script that a class’s phones may load has a scene’s answer', () => {
  const { beats } = JSON.parse(readFileSync('src/scenes/run-once.json', 'utf8')) as {
    beats: { because?: { en: string } }[];
  };
  const [answer = ''] = beats.flatMap(({ because }) => because?.en ?? []);
  const findAnswer = (folder: string): string[] =>
    readdirSync(folder).filter(
      (name) => name.endsWith('.js') && readFileSync(`${folder}/${name}`, 'utf8').includes(answer),
    );

  expect(findAnswer('dist/assets/search')).toHaveLength(1);
  expect(findAnswer('dist/assets')).toEqual([]);
});
