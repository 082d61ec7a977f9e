/** How many files a backup or restore handles at once, to hide disk and network latency. */
export const filesAtOnce = 8;
