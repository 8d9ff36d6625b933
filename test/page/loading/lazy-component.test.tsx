import { act, render, screen, waitForElementToBeRemoved } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ErrorBoundary } from '#page/loading/error-boundary.tsx';
import { lazyComponent } from '#page/loading/lazy-component.ts';
import { en } from '#texts/en/index.ts';
import { startingWith } from '../../text-patterns.ts';

/** The test's lazy components load only while this is true. */
let isOnline = false;
const createLazyComponent = (text: string) =>
  lazyComponent(async () => {
    if (!isOnline) throw new Error('no network');
    return Promise.resolve({ default: () => <p>{text}</p> });
  });

beforeEach(() => {
  isOnline = false;
  vi.stubGlobal('fetch', () => (isOnline ? Promise.resolve({ ok: true }) : Promise.reject(new Error('no network'))));
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

it('shows an inline error if it fails to load, and loads when the network is back', async () => {
  const Logs = createLazyComponent('All logs');
  render(
    <>
      <p>The rest</p>
      <Logs />
    </>,
  );
  expect(await screen.findByText(startingWith(en.missing.things.component))).toBeInTheDocument();
  expect(screen.getByText('The rest')).toBeInTheDocument();
  expect(screen.queryByRole('button', { name: en.missing.reload })).toBeNull();
  isOnline = true;
  act(() => void dispatchEvent(new Event('online')));
  expect(await screen.findByText('All logs')).toBeInTheDocument();
  expect(screen.queryByText(/could not be loaded/)).toBeNull();
});

it('retries immediately on request', async () => {
  const Events = createLazyComponent('All events');
  render(<Events />);
  const button = await screen.findByRole('button', { name: en.missing.tryNow });
  isOnline = true;
  await userEvent.click(button);
  expect(await screen.findByText('All events')).toBeInTheDocument();
});

it('offers a reload if the host serves the page but not this chunk', async () => {
  vi.stubGlobal('fetch', () => Promise.resolve({ ok: true }));
  const Old = createLazyComponent('A part of an old version');
  render(<Old />);
  expect(await screen.findByRole('button', { name: en.missing.reload })).toBeInTheDocument();
});

it('says that a slow request is still loading, and reports no failure', async () => {
  vi.useFakeTimers();
  let arrive = (): void => undefined;
  const Slow = lazyComponent(
    () =>
      new Promise<{ default: () => null }>((resolve) => {
        arrive = () => resolve({ default: () => null });
      }),
  );
  render(<Slow />);
  await act(() => vi.advanceTimersByTimeAsync(10_000));
  vi.useRealTimers();
  expect(screen.getByRole('status').textContent.trim()).toBe(en.missing.slow);

  arrive();
  await waitForElementToBeRemoved(screen.getByRole('status'));
});

it('contains a render error without affecting other components, and renders again', async () => {
  vi.spyOn(console, 'error').mockImplementation(() => undefined); // React logs every error that it catches.
  let isBroken = true;
  const Picture = vi.fn(() => {
    if (isBroken) throw new Error('planted');
    return <p>A picture</p>;
  });
  render(
    <>
      <ErrorBoundary>
        <Picture />
      </ErrorBoundary>
      <ErrorBoundary>
        <p>The rest</p>
      </ErrorBoundary>
    </>,
  );
  expect(screen.getByRole('alert')).toHaveTextContent(en.missing.broken);
  expect(screen.getByText('The rest')).toBeInTheDocument();
  isBroken = false;
  await userEvent.click(screen.getByRole('button', { name: 'Try again' }));
  expect(screen.getByText('A picture')).toBeInTheDocument();
});
