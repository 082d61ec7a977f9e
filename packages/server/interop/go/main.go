// Checks a notary with the libraries of transparency-dev and Go. If a check passes, the command prints a one-line
// summary and exits with 0. Otherwise it exits with 1 and the reason.
//
// interop checkpoint LOG_URL ED25519_VKEY [VKEY...]     every key has signed the checkpoint
// interop proofs LOG_URL ED25519_VKEY [OLD_CHECKPOINT]  inclusion and consistency, built from the log's tiles
// interop tlog-proof ED25519_VKEY PROOF ENTRY OUT       verifies a C2SP tlog-proof, and writes it again
// interop witness ED25519_VKEY                          serves C2SP tlog-witness until standard input ends
// interop stamp TSA_URL                                 a time stamp is read, and its signature holds
package main

import (
	"context"
	"fmt"
	"os"
	"time"
)

func main() {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute)
	defer cancel()
	seen, err := run(ctx, os.Args[1:])
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	fmt.Println(seen)
}

func run(ctx context.Context, args []string) (string, error) {
	switch {
	case len(args) >= 3 && args[0] == "checkpoint":
		return checkpoint(ctx, args[1], args[2], args[3:])
	case len(args) >= 3 && args[0] == "proofs":
		return proofs(ctx, args[1], args[2], args[3:])
	case len(args) == 5 && args[0] == "tlog-proof":
		return tlogProof(args[1], args[2], args[3], args[4])
	case len(args) == 2 && args[0] == "witness":
		return serveWitness(args[1])
	case len(args) == 2 && args[0] == "stamp":
		return stamp(args[1])
	}
	return "", fmt.Errorf("usage: interop checkpoint|proofs|tlog-proof|witness|stamp …")
}
