import './styles/base.css';
import { loadFeatures, providePagePorts } from './extensions.ts';
import { type RunningPage, startPage } from './shell/start-page.tsx';

const container = document.getElementById('root');
if (container === null) throw new Error('index.html has no #root');

providePagePorts();

const start = (): RunningPage => startPage({ container, followsAddress: true, loadFeatures });

// `ready` must not be awaited here: the language chunks import this module, which would deadlock.
const page = start();
window.handPageToTest?.(page, start);
