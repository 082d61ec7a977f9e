import assert from "node:assert/strict";
import { mkdirSync, realpathSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { temporaryFolder } from "../../../../files/test-kit/folder.ts";
import { parseMountTable } from "../../../../platform/src/system/mounts.ts";
import { describeMissingShare, rememberShares } from "./missing-share.ts";

const rootRow = "1 0 8:1 / / rw - ext4 /dev/sda1 rw\n";

test("a share is missing if /etc/fstab or an earlier backup knows it, and it is not mounted", async (t) => {
  const data = realpathSync(temporaryFolder(t));
  const share = join(realpathSync(temporaryFolder(t)), "the share");
  const [location, field] = [join(share, "attestry"), share.replace(" ", "\\040")];
  const mounted = `${rootRow}2 1 0:50 / ${field} rw - nfs nas:/backup rw\n`;
  const onItself = `${rootRow}2 1 8:1 ${field} ${field} rw - ext4 /dev/sda1 rw\n`;
  const fstab = `nas:/backup ${field}/ nfs nofail 0 0\n`;
  const describe = async (mountInfo: string, fstabText = "", path = location): Promise<string> =>
    (await describeMissingShare(data, path, parseMountTable(mountInfo, fstabText))) ?? "usable";

  assert.equal(await describe(rootRow, `# ${fstab}`), "usable");
  assert.equal(await describe(mounted, fstab), "usable");
  assert.equal(await describe(rootRow, fstab, `${share}2`), "usable");
  for (const mountInfo of [rootRow, onItself])
    assert.match(await describe(mountInfo, fstab), /the share is not mounted.*\/etc\/fstab/);

  await rememberShares(data, [location], parseMountTable(onItself, ""));
  assert.equal(await describe(rootRow), "usable");
  await rememberShares(data, [location, "s3://bucket"], parseMountTable(mounted, ""));
  assert.match(await describe(rootRow), /is not mounted.*backup\.shares/);
  assert.equal(await describe(mounted), "usable", "an emptied share, or another disk in its place");

  mkdirSync(location, { recursive: true });
  writeFileSync(join(location, "backup.id"), "");
  assert.equal(await describe(rootRow), "usable", "the backup was moved to this disk");
  assert.match(await describe(rootRow, fstab), /is not mounted/, "an earlier version wrote into the mount point");
});
