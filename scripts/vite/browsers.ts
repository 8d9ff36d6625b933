import { listLanguages } from '#texts/languages.ts';
import { fillTemplateUnchecked } from '#texts/template.ts';
import { buildLanguageMatcher, readHtmlTexts } from './html-texts.ts';

/**
 * The oldest supported browsers: the page needs `align-content` in blocks from Chrome 123, `ClipboardItem` from
 * Firefox 127, and `Map.groupBy` from Safari 17.4.
 */
const OLDEST_BROWSERS = { chrome: 123, firefox: 127, safari: 17.4 };

const { chrome, firefox, safari } = OLDEST_BROWSERS;

export const BUILD_TARGET = [
  `chrome${chrome}`,
  `edge${chrome}`,
  `firefox${firefox}`,
  `safari${safari}`,
  `ios${safari}`,
];

const MESSAGES = Object.fromEntries(
  listLanguages().map((language) => [
    language,
    fillTemplateUnchecked(readHtmlTexts(language).oldBrowser, OLDEST_BROWSERS),
  ]),
);

/**
 * The condition that a browser is new enough. `ClipboardItem` is absent from any page served over plain HTTP, so the
 * methods of `Set` stand for it: they came with Firefox 127 and Chrome 122.
 */
const IS_SUPPORTED = `'groupBy' in Map && 'union' in Set.prototype`;

/**
 * A classic ES5 script that tells the user of an older browser so, in place of the advice to check the connection. It must
 * not be part of the bundle, which such a browser may fail to parse. The page still tries to start below the message.
 */
export const BROWSER_CHECK = `if (!(${IS_SUPPORTED})) (function () {
  var messages = ${JSON.stringify(MESSAGES)};
  var message = messages[${buildLanguageMatcher('navigator.language')}];
  if (parent !== window) parent.postMessage({ raftlight: 'problem', message: message }, '*');
  function show() {
    var style = document.createElement('style');
    style.textContent = '#late, #opening, #first-frame { display: none !important }';
    document.head.appendChild(style);
    var alert = document.createElement('p');
    alert.setAttribute('role', 'alert');
    alert.style.cssText = 'margin: 0; padding: 1em; background: #fff3c4; color: #000; font: 16px sans-serif';
    alert.textContent = message;
    document.body.insertBefore(alert, document.body.firstChild);
  }
  document.addEventListener('readystatechange', function () { if (document.readyState === 'interactive') show(); });
})();`;
