package main

import (
	"bytes"
	"crypto"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net/http"

	"github.com/digitorus/timestamp"
)

// stamp asks an RFC 3161 authority for a token, which the library reads with Go's strict DER parser.
func stamp(url string) (string, error) {
	deed := []byte("deed")
	query, err := timestamp.CreateRequest(bytes.NewReader(deed), &timestamp.RequestOptions{Hash: crypto.SHA256, Certificates: true})
	if err != nil {
		return "", err
	}
	response, err := http.Post(url, "application/timestamp-query", bytes.NewReader(query))
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	reply, err := io.ReadAll(response.Body)
	if err != nil {
		return "", err
	}
	token, err := timestamp.ParseResponse(reply)
	if err != nil {
		return "", err
	}
	if hash := sha256.Sum256(deed); !bytes.Equal(token.HashedMessage, hash[:]) {
		return "", errors.New("the token is of another hash")
	}
	reply[len(reply)-1] ^= 1
	if _, err := timestamp.ParseResponse(reply); err == nil {
		return "", errors.New("a changed signature is accepted")
	}
	return fmt.Sprintf("policy %s, %d certificates", token.Policy, len(token.Certificates)), nil
}
