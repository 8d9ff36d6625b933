import type { Texts } from '../texts.ts';

export const present: Texts['present'] = {
  presentation: '在这块屏幕上',
  presentationAbout: '画面占满屏幕，全场看到的与您相同。',
  speaker: '使用讲者窗口',
  speakerAbout: '您可以看到讲稿、答案和下一站。另一个窗口供全场观看：请把它移到投影仪上，并在其中按 F。',
  refused: '浏览器拦截了供全场观看的窗口。请允许本页弹出窗口，再试一次。',
};
