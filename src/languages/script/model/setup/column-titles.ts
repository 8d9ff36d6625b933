/** The words in the header of a table of logs. */

export const NAME_TITLE =
  /^(?:(?:server|node|name|id|replica|peer|member|host|machine)s?|process|服务器|伺服器|节点|節點|副本|成员|名称|机器)$/i;
export const LOG_TITLE = /^(?:logs?|terms|(?:log )?entries|log terms|日志(?:条目)?)(?: *\(.*\))?$/i;
export const INDEX_TITLE =
  /^(?:(?:log[ _]?)?(?:index|indexes|indices|idx|entry|slot|pos|position)|(?:日志)?(?:索引|下标|序号|编号|条目|位置))$/i;

export function isColumnTitle(word: string): boolean {
  return NAME_TITLE.test(word) || LOG_TITLE.test(word) || INDEX_TITLE.test(word);
}
