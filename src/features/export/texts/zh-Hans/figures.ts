import type { figures as english } from '../en/figures.ts';
import { labels } from './labels.ts';

/** Pictures that people take away, and the window that makes them. */
export const figures: typeof english = {
  title: labels.title,
  about: labels.about,
  open: labels.open,
  /** A view as a file. */
  picture: {
    heading: '此刻的图片',
    about: 'SVG 与用于 LaTeX 的 TikZ 在任何尺寸下都清晰。Mermaid 和 Markdown 列出消息。',
    redrawn: (figures) => `TikZ 与预览不同：它只含文字和“${figures.join('”、“')}”的标准图。`,
    of: '内容',
    screen: '当前画面',
    failed: '浏览器无法生成这张图片。请换另一种文件。',
    ground: '底色',
    grounds: { light: '浅色', dark: '深色' },
    width: 'PNG 的宽度',
    pixels: (width) => `${width} 像素`,
    stretch: '此刻之前的时间',
    ms: (ms) => (ms < 1000 ? `${ms} 毫秒` : `${ms / 1000} 秒`),
    all: '从头开始',
    aboutStretch: '故事、时空图、录像和消息列表（Mermaid 与 Markdown）显示这段时间。',
  },
  /** The time before a moment as an animation. */
  recording: {
    heading: '录像',
    shows: (figure) => `录像只显示“${figure}”。`,
    about: (seconds) => `动画在此刻结束，长 ${seconds} 秒。`,
    pace: '每秒显示',
    drawn: (percent) => `已绘制 ${percent}%`,
    stop: '停止',
    impossible: (kind) => `这个浏览器无法制作 ${kind} 视频。请换另一种视频，或存为 GIF。`,
    failed: '无法制作录像。请缩短时间，或存为 GIF。',
  },
  /** The stops of a scene on paper. */
  handout: {
    whatIfs: '课堂上的假设。请最后再读，因为它们可能透露一些答案。',
    heading: '把本场景的各站印在纸上',
    about: '讲义包含各道题目，连环画包含每一站。浏览器的打印窗口也可以存为 PDF。',
    of: '图片显示',
    fitting: '每一站所讲的内容',
    print: { handout: '打印带题目的讲义', key: '打印答案', strip: '打印连环画' },
    part: (number, before) => `第 ${number} 部分。请做完第 ${before} 部分再看，因为它可能会透露一些答案。`,
    key: '答案',
  },
  course: {
    title: (name) => `分享“${name}”`,
    about: (whatIfs) =>
      `链接包含它现在的内容${whatIfs === 0 ? '' : `，以及课堂上的 ${whatIfs} 个假设`}。修改之后请发送新的链接。`,
    tooLong: '这个链接比较长，有些邮件程序会截断长链接。用文件更稳妥。',
    noPictures: '链接和嵌入代码无法容纳幻灯片的图片。链接中只有它们的标题。',
    opensPresentation: '以演示方式打开',
    print: '打印：讲义、答案',
    files: '嵌入或文件：讲座、GIFT、CSV',
    saveLecture: '把讲座存为文件',
    aboutFile: '讲座文件的内容与链接相同，另外还有图片。如需自己的完整副本，请在“教学”中保存备份。',
    untitled: 'Raft 练习',
    link: '给学生的链接',
    noSecret: '嵌入代码不含您的备注和注释。答案是在浏览器中算出的，所以并不保密。',
    frames: '嵌入课程页面的框架代码',
    coming: '正在运行各个场景，以得出题目的答案。',
    aboutQuestions: 'Moodle 可以导入 GIFT，电子表格可以打开 CSV。浏览器的打印窗口可以存为 PDF。',
    needLink: (count) =>
      `有 ${count} 道题可能需要导出内容中没有的时间信息或图。这些题会注明这一点；如果本站已上线，还会附上那一时刻的链接。`,
    columns: ['分钟', '场景', '题数'],
  },
};
