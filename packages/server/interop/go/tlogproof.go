package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"

	"github.com/transparency-dev/formats/log"
	f_proof "github.com/transparency-dev/formats/proof"
	"github.com/transparency-dev/merkle/proof"
	"golang.org/x/mod/sumdb/note"
)

// tlogProof verifies a C2SP tlog-proof of an entry, and writes it again without its extra data.
func tlogProof(vkey, proofFile, entryFile, out string) (string, error) {
	verifier, keyErr := note.NewVerifier(vkey)
	raw, proofErr := os.ReadFile(proofFile)
	entry, entryErr := os.ReadFile(entryFile)
	var parsed f_proof.TLogProof
	if err := errors.Join(keyErr, proofErr, entryErr, parsed.Unmarshal(raw)); err != nil {
		return "", err
	}
	if !bytes.Equal(parsed.Marshal(), raw) {
		return "", errors.New("the library writes the same proof differently")
	}
	cp, _, _, err := log.ParseCheckpoint(parsed.Checkpoint, verifier.Name(), verifier)
	if err != nil {
		return "", err
	}
	var path [][]byte
	for _, hash := range parsed.Hashes {
		path = append(path, hash[:])
	}
	if err := proof.VerifyInclusion(hasher, parsed.Index, cp.Size, hasher.HashLeaf(entry), path, cp.Hash); err != nil {
		return "", err
	}
	parsed.ExtraData = nil
	return fmt.Sprintf("entry %d of %d", parsed.Index, cp.Size), os.WriteFile(out, parsed.Marshal(), 0o600)
}
