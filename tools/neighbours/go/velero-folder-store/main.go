// A Velero plugin that stores backups in a local folder, so that the tests need no S3 server.
package main

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/sirupsen/logrus"
	"github.com/vmware-tanzu/velero/pkg/plugin/framework"
)

func main() {
	create := func(logrus.FieldLogger) (any, error) { return &store{}, nil }
	framework.NewServer().RegisterObjectStore("subnetes.io/folder", create).Serve()
}

// Each bucket is a folder in root.
type store struct{ root string }

func (s *store) Init(config map[string]string) error {
	s.root = config["root"]
	return nil
}

func (s *store) PutObject(bucket, key string, body io.Reader) error {
	content, err := io.ReadAll(body)
	if err != nil {
		return err
	}
	path := filepath.Join(s.root, bucket, key)
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	return os.WriteFile(path, content, 0o600)
}

func (s *store) ObjectExists(bucket, key string) (bool, error) {
	keys, err := s.ListObjects(bucket, key)
	return slices.Contains(keys, key), err
}

func (s *store) GetObject(bucket, key string) (io.ReadCloser, error) {
	return os.Open(filepath.Join(s.root, bucket, key))
}

func (s *store) ListCommonPrefixes(bucket, prefix, delimiter string) ([]string, error) {
	keys, err := s.ListObjects(bucket, prefix)
	var prefixes []string
	for _, key := range keys {
		if name, _, found := strings.Cut(key[len(prefix):], delimiter); found {
			prefixes = append(prefixes, prefix+name+delimiter)
		}
	}
	return slices.Compact(prefixes), err
}

func (s *store) ListObjects(bucket, prefix string) ([]string, error) {
	var keys []string
	err := fs.WalkDir(os.DirFS(filepath.Join(s.root, bucket)), ".", func(key string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && strings.HasPrefix(key, prefix) {
			keys = append(keys, key)
		}
		return err
	})
	return keys, err
}

func (s *store) DeleteObject(bucket, key string) error {
	return os.Remove(filepath.Join(s.root, bucket, key))
}

func (s *store) CreateSignedURL(string, string, time.Duration) (string, error) {
	return "", errors.ErrUnsupported
}
