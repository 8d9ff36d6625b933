/**
 * ES5 statements that pick the theme before the first paint, by the same rules as the app. They leave the root's
 * dataset in `data` and the stored preferences in `stored`.
 */
export const THEME_SCRIPT = `var data = document.documentElement.dataset, stored = {};
  try { stored = JSON.parse(localStorage.getItem('raftlight.preferences')) || {}; } catch (blocked) {}
  var isDark = stored.theme === 'dark' || (stored.theme !== 'light' && matchMedia('(prefers-color-scheme: dark)').matches);
  data.theme = isDark ? 'dark' : 'light';`;
