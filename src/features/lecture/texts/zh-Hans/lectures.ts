import type { lectures as english } from '../en/lectures.ts';

function listItems(scenes: number, slides: number): string {
  if (slides === 0) return `${scenes} 个场景`;
  return scenes === 0 ? `${slides} 张幻灯片` : `${scenes} 个场景，${slides} 张幻灯片`;
}

export const lectures: typeof english = {
  teach: '讲授 Raft',
  aboutTeach: '把您自己的幻灯片以 PDF 拖到这里，或演示现成的讲座。',
  browse: '浏览场景',
  importPdf: '导入 PDF',
  newLecture: '新建讲座',
  yours: '您的讲座',
  keptHere: '保存在这个浏览器的这个地址下',
  readyMadeHeading: '现成的讲座',
  readyMade: {
    'short-lecture': { title: '45 分钟讲座', topics: '选举、多数派和日志' },
    lecture: { title: '90 分钟讲座', topics: '从时钟到安全性和成员变更' },
    'short-lecture-2': { title: '第二部分的讲座', topics: '快照、成员变更和客户端' },
  },
  untitled: '未命名的讲座',
  copyOf: (name) => `${name}（副本）`,
  summary: (scenes, slides, minutes) => `${listItems(scenes, slides)}，${minutes} 分钟`,
  received: (summary) => `别人分享给您的：${summary}`,
  version: {
    open: (summary) => `来自文件或链接的另一个版本：${summary}`,
    added: (time) => `另一个版本，添加于 ${time}`,
    inContents: '这是您的一场讲座的另一个版本。“教学”中列出了这两个版本。',
  },
  unreadable: (number) => `这个版本的 Raftlight 无法打开其中 ${number} 项，它们仍被保留`,
  backup: {
    save: '保存备份',
    short: '备份',
    needed: '最近的修改还没有备份。',
    why: '这个浏览器可能会清除您的讲座。这场讲座最近的修改还没有备份。',
    saved: '备份包含全部内容，也包含您的演讲备注。请不要把它发给学生。',
  },
  hasLostMoment: '有一站丢失了它的时刻',
  hasLostPage: '有一页不在新的 PDF 中',
  pages: (number) => `${number} 页`,
  waiting: (number) => `课堂上的 ${number} 个假设等待保留或丢弃`,
  review: '查看',
  present: '演示',
  edit: '编辑',
  editCopy: '编辑副本',
  editLecture: '编辑讲座',
  read: '打开目录',
  delete: '删除',
  deleted: (name) => `已删除“${name}”。`,
  added: (place, name) => `这是“${name}”的第 ${place} 项。`,
  full: (max) => `一场讲座最多包含 ${max} 个场景和幻灯片。请移除一个，或另建一场讲座。`,
  homework: {
    set: '布置作业',
    about: '课程、编程实验或您自己的练习。编程实验可以在这里批改。',
    parts: { course: '第一部分：', 'course-2': '第二部分：' },
    names: { course: '课程中的场景，可用作作业', 'course-2': '把第二部分的场景布置为作业' },
  },
  contents: '目录',
  holds: (scenes, slides, whatIfs) =>
    listItems(scenes, slides) + (whatIfs === 0 ? '' : `，以及课堂上的 ${whatIfs} 个假设`),
  readCount: (read, all) => `已读 ${read} 项，共 ${all} 项`,
  isRead: '已读：',
  place: (place, all) => `${place} / ${all}`,
  previous: (title) => `上一个场景：${title}`,
  untitledWhatIf: '课堂上的一个假设',
  answerFirst: '请先回答这个问题，之后就能看到这个假设。',
  toOutcome: '跳到结果',
};
