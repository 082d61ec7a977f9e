/** Notes of the commands for recordings. */

export const recordingsNotes: Readonly<Record<string, string>> = {
  record: `
    * --attest-from is by default /dev/attestation for sgx, /sys/kernel/config/tsm/report for tdx and sev-snp,
      0x81000003 for azure-vm, and 0x81010002 for tpm. For azure-token and vbs, give Azure Attestation's address.
    * Hardware evidence needs Intel's or AMD's certificates. If they cannot be downloaded when a finished recording is
      registered, its evidence stays unproven. Azure's machines ask the metadata service; --collateral azure=URL
      changes its address.
    * In the --config file, paths are relative to that file. "data" and "bandwidth" go at the top level. "every",
      "length" (default: 1h), "channels" and a feed's "headers" go into a source.
    * A segment that is counted in messages lasts at most a minute. With --segment in bytes, frames are not signed.
    * In a folder, a file is signed once it has not changed for five seconds. Fragmented MP4, MPEG-TS and logs are
      signed as they grow. Hidden, empty, .part and system files and links are skipped.
    * If copying stalls, or an MPEG-TS file was copied without its date, the recorder waits up to two minutes. It then
      signs the file, with a warning.
    * If a file name is reused, the new proof is NAME.proof.1. But a file that still has over half of its signed
      content counts as edited, unless it only grew.
    * An MQTT 5 broker is asked to keep messages for a week while the recorder is disconnected.
    * --health also serves /metrics. Exit code 3 means that something is not registered yet.`,
  clip: `
    * A redacted copy has no locations, tags or thumbnails. Subtitles, data tracks and captions are left out unless
      you ask for them. Frames that may hold captions or a camera's signature are encoded again, and count as changed.
    * A change counts from up to a second before it until the next key frame. Playback of changed seconds was tested
      only in players that are built on ffmpeg.
    * With --redacted and no seconds named, each changed track is taken whole from your edit. Such a copy REVEALS the
      original's header and captions if that was recorded with --channels. A copy without any original picture is
      "incomplete".
    * After --without, the clip resumes at the next key frame; a stream with only one cannot resume. About 20 ms of
      the cut sound may remain, or 0.4 seconds in MPEG-TS.
    * If the recording's frames were not signed, a clip consists of whole segments.
    * Where MPEG-TS files were joined, the video's clock may jump ahead. Take your times from the portal's player,
      since others may ignore the jump. You cannot choose a time inside a jump of over ten seconds. The result has a
      cut at the jump, and lacks the moment before it.`,
};
