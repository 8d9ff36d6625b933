import './styles/base.css';
import { startPage } from './shell/start-page.tsx';

const container = document.getElementById('root');
if (container === null) throw new Error('index.html has no #root');

// `ready` must not be awaited here: the language chunks import this module, which would deadlock.
startPage({
  container,
  followsAddress: true,
  loadFeatures: async () => (await import('#features/list.ts')).FEATURES,
});
