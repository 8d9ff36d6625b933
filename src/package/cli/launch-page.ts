/**
 * The HTML served at `/open`, which redirects to the page with the link `hash`, or with its own fragment if it has one.
 *
 * It exists for two reasons. A link can be too long for the command line that starts a browser. And a service worker of an
 * earlier version would answer `/` from its cache, so it is unregistered first. That leaves storage and open tabs untouched.
 */
export function launchPage(hash: string): string {
  return `<!doctype html>
<title>Raftlight</title>
<script>
  Promise.resolve(navigator.serviceWorker && navigator.serviceWorker.getRegistration())
    .then((found) => found && found.scope === new URL('./', location.href).href && found.unregister())
    .finally(() => location.replace('./' + (location.hash || ${JSON.stringify(hash)})));
</script>
`;
}
