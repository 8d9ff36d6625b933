import './styles/base.css';
import { loadFeatures, providePagePorts } from './extensions.ts';
import { startPage } from './shell/start-page.tsx';

const container = document.getElementById('root');
if (container === null) throw new Error('index.html has no #root');

providePagePorts();

// `ready` must not be awaited here: the language chunks import this module, which would deadlock.
startPage({ container, followsAddress: true, loadFeatures });
