import './styles/index.css';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { loadInitialMessages, loadMessages } from '../texts/index.ts';
import { loadAhead } from './shared/later.ts';
import { Part } from './shared/part.tsx';
import { Shell } from './shell/shell.tsx';
import { firstClickTime, startFresh, takeOver } from './start/first-visit.ts';
import { startFrameLoop } from './start/frame-loop.ts';
import { followPreferences, keepStyled } from './start/theme.ts';
import { appStore } from './state/hooks.ts';
import { holdBackTheRest, keepTrying } from './state/missing.ts';
import { isEmbedded } from './state/store.ts';
import { provideTools } from './state/tool.ts';

const LINK_PATIENCE_MS = 500;

const root = document.getElementById('root');
if (root === null) throw new Error('index.html has no #root');
followPreferences(appStore);
keepStyled();
startFrameLoop(appStore);

/** What a first picture can do without comes after it: the engine, the tools, keys, reading links and files, and the console. */
async function loadTheRest(isStarted: boolean): Promise<void> {
  // A link that cannot be opened loses its view, and the page around the frame still has to be told.
  const isFrame = location.hash.includes('m=embed');
  if (isFrame) parent.postMessage({ raftlight: 'loading' }, '*');
  const { hash } = location;
  const hasEngine = takeOver(appStore);
  if (isStarted) holdBackTheRest(firstClickTime(hasEngine));
  const [later, { TOOLS }] = await Promise.all([
    keepTrying('rest', () => import('./start/later.ts')),
    keepTrying('rest', () => import('../tools/list.ts')),
    hasEngine,
  ]);
  provideTools(TOOLS);
  later.listenToKeys(appStore);
  later.listenToDrops(appStore);
  later.offerConsole(appStore);
  later.tellFailedDeeds(appStore);
  later.followOtherTabs(appStore);
  await later.keepAddress(appStore, () => startFresh(appStore), isStarted && location.hash === hash);
  if (isFrame || isEmbedded(appStore.getState())) later.listenToHost(appStore);
  else void loadAhead().then(later.keepOffline);
}

function render(container: HTMLElement): void {
  createRoot(container).render(
    <StrictMode>
      <Part>
        <Shell />
      </Part>
    </StrictMode>,
  );
}

/** Words that do not come must not keep the page away: it speaks English until they do. */
function speakEnglish(): void {
  const { language } = appStore.getState();
  appStore.setState({ language: 'en' });
  void keepTrying('language', () => loadMessages(language)).then(() => appStore.setState({ language }));
}

/** Not awaited by the module itself: the chunks of other languages import this one, and would wait for it. */
async function begin(container: HTMLElement): Promise<void> {
  await loadInitialMessages(appStore.getState().language).catch(speakEnglish);
  const isHome = ['', '#', '#/'].includes(location.hash) && history.state === null;
  if (isHome) startFresh(appStore);
  const rest = loadTheRest(isHome);
  // Whoever comes by a link sees its run first, not another one for a moment; unless it is a long way there.
  if (!isHome) await Promise.race([rest, new Promise((resolve) => setTimeout(resolve, LINK_PATIENCE_MS))]);
  render(container);
}

void begin(root);
