/** Returns the CPU time of `work` in milliseconds. Wall-clock time would also count other programs. */
export function measureCpuMs(work: () => void): number {
  const before = process.cpuUsage();
  work();
  return process.cpuUsage(before).user / 1000;
}
