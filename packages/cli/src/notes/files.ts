/** Notes of the commands for files and their proofs. */

export const filesNotes: Readonly<Record<string, string>> = {
  notarize: `
    * After an interruption, run it again. A file may then be registered twice; both entries are valid.
    * --list reads a table that is not in Unicode as Windows-1252.
    * With --manifest, give a --reason if you removed or changed a file. --store does not store the manifest. To start
      another case from a copy of the folder, first delete the copy's manifest and its proof.
    * If a BagIt bag's own manifests list the proofs, update them after "proof refresh" or "renew".
    * A card's PIN is tried only once. RSA keys cannot sign in registers, and Attestry 0.1.0 cannot verify them.`,
  seal: `
    * The proof in an encrypted PDF can be read without the password.
    * "attestry proof refresh" replaces the proof inside, and so changes the file's hash.
    * A PAdES signature validates offline until the time stamp authority's certificate expires: after 20 years for a
      notary's own.
    * Each signed file carries its certificates' status: an OCSP answer, or a revocation list of up to 8 MiB. The
      status is cached for an hour.
    * To validate a PDF from Word with pyHanko, turn off its strict parsing.`,
  verify: `
    * A camera's ONVIF or Axis signature covers the first video track, but not sound or times. An Axis signature stays
      "open" if it has the first format, or a hash other than SHA-256. AV1 is not read.
    * C2PA is read in MP4, HEIC and JPEG. It stays "open" if it only extends an earlier signature, or hashes each
      fragment separately.
    * For --original, use the version of ffmpeg that made the copy. Another version misses very faint changes, and
      wrongly reports a copy with data tracks as different.
    * If a sealed PDF is packed inside a file that has its own proof, only the outer file is checked.
    * A file that was registered over 1,024 times needs its proof. Of a PDF without a proof, the last eight revisions
      are looked up too.
    * Encrypted archives and ZIP64 are not opened. Up to 64 files attached to a PDF get verdicts of their own, which
      do not change the PDF's.
    * With --json, a recording has "segments": what is missing, altered, moved, repeated or added, the gaps, and their
      unit; it may have isRemux and playback (docs/format/recording.md). A PDF with something appended has
      revisionLength, the length of the registered part. A deed that was filed in a register has behindSteps and
      registeredBy.`,
  find: `
    * --save cannot recover a recording's signed segments or an extract's history. Restore such a proof from a backup.`,
  "proof refresh": `
    * It succeeds even for a revoked record, so verify afterwards.
    * A status proof does not show whether the signer was revoked. For a redacted file, it says nothing about the
      original.`,
  "renew files": `
    * Run "attestry proof refresh" first.
    * Each renewal adds a copy of the proof, plus 8 kB. A proof holds at most 32 renewals, and 4 MiB in all.`,
  "renew log": `
    * With --vault, each read of a stored record is logged. The notary's rate limit applies.
    * It does not cover an extract's history or a redacted file's source. "renew files" does.`,
  "trust export": `
    * A policy leaves out issuers, ledgers, stolen keys, and the ML-DSA key of whoever has an Ed25519 key. Of a log
      and a successor with the same key, it has only the successor. It cannot say at what size a key was replaced.
    * It has no addresses of witnesses. Add them for Tessera.`,
};
