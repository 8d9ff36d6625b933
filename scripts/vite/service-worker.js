// The page without a network. The build writes VERSION and FILES above this line: every file of the page, relative to
// its folder, where './' is the page itself.
//
// Each version has its own cache, filled completely or not at all. On a web host, a new version waits until the last page
// of the old one is closed, so a running lecture keeps its version. On this machine, the installed version always wins:
// a new worker takes over at once, and the cache is only a fallback. The worker never reloads a page.
const CACHE_PREFIX = `raftlight ${registration.scope} `;
const CACHE = CACHE_PREFIX + VERSION;
const PAGE = registration.scope;
const KNOWN = new Set(FILES.map((file) => new URL(file, PAGE).href));
const IS_LOCAL = ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname);
// Created by src/features/offline, when the user asks for the offline copy.
const CONSENT_CACHE = 'raftlight-offline-consent';

addEventListener('install', (event) => event.waitUntil(precache().then(() => IS_LOCAL && skipWaiting())));
addEventListener('activate', (event) => event.waitUntil(activate()));
// Sent by a tab that needs the new version to open a link (src/page/sharing/offline.ts).
addEventListener('message', (event) => event.data === 'skipWaiting' && event.waitUntil(skipWaiting()));
addEventListener('fetch', (event) => {
  const { request } = event;
  const url = toFileUrl(request);
  // Some chat programs escape the # of a link as %23. 404.html undoes that, but not every host serves it.
  if (request.mode === 'navigate' && url.includes('%23'))
    event.respondWith(Response.redirect(request.url.replace('%23', '#')));
  else if (request.method !== 'GET') return;
  else if (url.startsWith(`${PAGE}assets/`)) event.respondWith(fromAnyCache(request, url));
  else if (KNOWN.has(url)) event.respondWith(IS_LOCAL ? networkFirst(request, url) : cacheFirst(request, url));
  // The static pages of scenes are not cached. The redirect keeps the link after the #, which opens the scene.
  else if (url.startsWith(`${PAGE}scene/`) && request.mode === 'navigate')
    event.respondWith(fetch(request).catch(() => Response.redirect(PAGE)));
  if (request.mode === 'navigate') event.waitUntil(deleteUnusedCaches(event.resultingClientId));
});

/** Where the browser asks to save data, the first copy needs the user's consent. An existing copy stays up to date. */
async function mayDownload() {
  return navigator.connection?.saveData !== true || registration.active !== null || (await caches.has(CONSENT_CACHE));
}

async function precache() {
  // A failed installation leaves nothing behind, and the next visit tries again.
  if (!(await mayDownload())) throw new Error('The offline copy waits, because the browser asks to save data.');

  const cache = await caches.open(CACHE);
  // Files with a hash in their name never change. For the others, the browser may have a stale copy.
  const requests = [...KNOWN].map(
    (url) => new Request(url, { cache: url.includes('/assets/') ? 'default' : 'no-cache' }),
  );
  await cache.addAll(requests);
}

async function activate() {
  await deleteUnusedCaches();
  // Also serve the first visit's lazily loaded panels from the cache, since it may go offline at any moment.
  await clients.claim();
}

/** Deletes the caches of earlier versions, unless a page other than `ownClientId` is open and may still load from them. */
async function deleteUnusedCaches(ownClientId) {
  const pages = await clients.matchAll({ includeUncontrolled: true });
  if (pages.some(({ id, url }) => id !== ownClientId && url.startsWith(PAGE))) return;
  // A version that is installing or waiting has a cache, too.
  if (registration.installing !== null || registration.waiting !== null) return;
  const names = await caches.keys();
  await Promise.all(
    names.filter((name) => name.startsWith(CACHE_PREFIX) && name !== CACHE).map((name) => caches.delete(name)),
  );
}

function toFileUrl(request) {
  const [url] = request.url.split(/[?#]/);
  return url === `${PAGE}index.html` ? PAGE : url;
}

/** An asset's name contains its hash, so any version's cache can serve it. Open pages of earlier versions rely on that. */
async function fromAnyCache(request, url) {
  return (await caches.match(url, { ignoreVary: true })) ?? fetch(request);
}

/** Falls back to the network, because the browser may have evicted the cache. */
async function cacheFirst(request, url) {
  return (await caches.match(url, { cacheName: CACHE, ignoreVary: true })) ?? fetch(request);
}

function networkFirst(request, url) {
  return fetch(request, { cache: 'no-cache' }).catch(() => cacheFirst(request, url));
}
