import { expect, it } from 'vitest';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { openFirstVisitRun } from '#page/scene/first-run.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { app, getRaftState, timeline, world } from '../page.tsx';

/** Version 0.11.0 wrote this address at event 91 of its first run, where a heartbeat sends x=7 again. */
const RELEASED_LINK =
  '#/run/v1.jZDBDoIwDIZfZel5BwYSwq4mvoBH42GMgk1gM2MSDeHd7SRexVvb__-_tF0AXU8OQecSOnI9hnsgF0FDUZSdzaqmrUxnaqxAwmTRmUAe9ALGRvJuAn3hmv25yiTYgfATPiq2Wz-OxrXcThjFU6RZ61P7aEaKCYhhxsCTs4JVbqAi2wG9RP4X6FDublT9Bl0lBNPFgfobI1RSkcPp0s3H55cSIsWBPwgnmlF8hZU9Ee-ga7W-AQ.486e433f';

const listTypesInFlight = (): string[] => messagesInFlight(world()).map(({ message }) => message.type);

it('begins with one request to each follower, and sends no other before all have replied', () => {
  openFirstVisitRun();
  expect(listTypesInFlight()).toEqual(Array(4).fill('AppendEntriesRequest'));

  // Four requests and four replies arrive.
  app().seekStep(app().cursor.step + 8);
  expect(listTypesInFlight()).toEqual(['ClientResponse']);
  expect(getRaftState(1).commitIndex).toBe(3);
});

it('opens a released link to a moment of the earlier first run', async () => {
  await openUrlHash(RELEASED_LINK);

  expect(app().cursor).toEqual({ step: 91, atUs: 482_474 });
  expect([timeline().spec.actions.length, listTypesInFlight().length, app().notice]).toEqual([3, 8, null]);
});
