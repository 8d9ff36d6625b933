export const messages = {
  requestCard: {
    allSteps: '全部 {count} 步',
    share: '分享这 {count} 步',
    code: '显示作出应答的那行代码',
    earlier: '显示更早的 {count} 个请求',
    notSent: '到目前为止，没有客户端发送过这条命令。',
    hidden: '回答问题之后才会显示经过。',
  },
} as const;
