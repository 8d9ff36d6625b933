/** What the page loads after its first picture, in one piece. */

export { listenToKeys } from '../shell/keys.ts';
export { keepAddress } from './address.ts';
export { offerConsole } from './console.ts';
export { tellFailedDeeds } from './failed-deeds.ts';
export { listenToDrops } from './file-drop.ts';
export { listenToHost } from './host.ts';
export { keepOffline } from './offline.ts';
export { followOtherTabs } from './other-tabs.ts';
