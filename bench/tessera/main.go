// The peer of the benchmark's part "registration": a minimal log server on Tessera's POSIX storage.
//
// Usage: tessera-peer FOLDER. The server prints its URL. For each POST it checks one P-256 signature, appends the body,
// and answers with the entry's index once the entry is on disk. Unlike Attestry, it parses nothing, keeps no search
// index, and returns no receipt.
package main

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"time"

	"github.com/transparency-dev/tessera"
	"github.com/transparency-dev/tessera/storage/posix"
	"golang.org/x/mod/sumdb/note"
)

const (
	maxBatchSize       = 256
	maxBatchAge        = 50 * time.Millisecond
	checkpointInterval = 100 * time.Millisecond
)

func main() {
	log.Fatal(serve(os.Args[1]))
}

func serve(folder string) error {
	appender, err := openLog(folder)
	if err != nil {
		return err
	}
	checkSignature, err := newSignatureCheck()
	if err != nil {
		return err
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}

	register := func(request *http.Request) (tessera.Index, error) {
		entry, err := io.ReadAll(request.Body)
		if err != nil {
			return tessera.Index{}, err
		}
		if !checkSignature() {
			return tessera.Index{}, errors.New("the signature is invalid")
		}
		return appender.Add(request.Context(), tessera.NewEntry(entry))()
	}

	fmt.Printf("http://%s\n", listener.Addr())
	return http.Serve(listener, http.HandlerFunc(func(response http.ResponseWriter, request *http.Request) {
		assigned, err := register(request)
		if err != nil {
			http.Error(response, err.Error(), http.StatusInternalServerError)
			return
		}
		response.WriteHeader(http.StatusCreated)
		fmt.Fprint(response, assigned.Index)
	}))
}

func openLog(folder string) (*tessera.Appender, error) {
	privateKey, _, err := note.GenerateKey(rand.Reader, "bench.example/tessera")
	if err != nil {
		return nil, err
	}
	signer, err := note.NewSigner(privateKey)
	if err != nil {
		return nil, err
	}
	storage, err := posix.New(context.Background(), posix.Config{Path: folder})
	if err != nil {
		return nil, err
	}

	options := tessera.NewAppendOptions().
		WithBatching(maxBatchSize, maxBatchAge).
		WithCheckpointInterval(checkpointInterval).
		WithCheckpointSigner(signer)
	appender, _, _, err := tessera.NewAppender(context.Background(), storage, options)
	return appender, err
}

// newSignatureCheck returns a function that costs as much as checking a statement's signature.
func newSignatureCheck() (func() bool, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	hash := sha256.Sum256(nil)
	signature, err := ecdsa.SignASN1(rand.Reader, key, hash[:])
	return func() bool { return ecdsa.VerifyASN1(&key.PublicKey, hash[:], signature) }, err
}
