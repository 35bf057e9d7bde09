// Command fetchbroker fetches a pinned broker as 'mqsim verify --fetch' does, and prints its directory.
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"github.com/mqsim/mqsim/cmd/internal/verify/install"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) != 3 {
		log.Fatal("usage: fetchbroker kafka|rocketmq|rabbitmq VERSION")
	}
	cache, err := install.UserCache()
	if err != nil {
		log.Fatal(err)
	}
	d, err := cache.Fetch(context.Background(), os.Args[1], os.Args[2])
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(d.Home)
}
