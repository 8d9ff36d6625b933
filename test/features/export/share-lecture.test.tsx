import { render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import ShareLectureDialog from '#features/export/lecture-dialog.tsx';
import { webPage } from '#features/lecture/texts/en/web-page.ts';
import { en } from '../../english.ts';

it.each([
  ['the link', {}, en.dialogs.share.copy],
  ['the web page, if a slide is a picture', { picture: '0123456789abcdef' }, webPage.save],
])('has one primary button: %s', async (_, picture, label) => {
  const list = [{ slide: { title: 'Terms', text: '', ...picture } }];
  render(<ShareLectureDialog request={{ name: 'Week 3', lecture: { list } }} />);
  await screen.findByRole('button', { name: webPage.save });

  expect([...document.querySelectorAll('.primary')].map(({ textContent }) => textContent)).toEqual([label]);
});
