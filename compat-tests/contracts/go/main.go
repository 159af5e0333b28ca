// Command shop enqueues, runs or reads charges with the generated types. Usage: shop enqueue [NOTE] | work | read JOB_ID
package main

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"slices"
	"time"

	agwp "agwp.dev/go"
	"shop/orders"
)

var chargeJob = agwp.Returning[orders.Payment](agwp.JobType[orders.Charge]{Queue: "orders", Name: "charge"})

func pay(ctx context.Context, job *agwp.ClaimedJob, charge orders.Charge) (orders.Payment, error) {
	receipt := slices.Clone(charge.Signature)
	slices.Reverse(receipt)
	return orders.Payment{
		Amount:    charge.Amount,
		Currency:  charge.Currency,
		ExpiresAt: charge.PlacedAt.Add(24 * time.Hour),
		HeldFor:   charge.HoldFor,
		Receipt:   receipt,
		Note:      charge.Note,
	}, nil
}

func aCharge(note []string) orders.Charge {
	charge := orders.Charge{
		OrderID:   "o-1042",
		Amount:    "0.000000123456789012345678900",
		Currency:  orders.CurrencyEur,
		PlacedAt:  must(time.Parse(time.RFC3339, "2027-03-27T09:00:00.123+05:30")),
		HoldFor:   agwp.Duration(400*24*time.Hour + 500*time.Millisecond),
		Signature: []byte{0xfb, 0xff, 0x00, 0xfe},
	}
	if len(note) > 0 {
		charge.Note = &note[0]
	}
	return charge
}

func describe(payment orders.Payment) []string {
	note := "absent"
	if payment.Note != nil {
		note = *payment.Note
	}
	expiresMs := fmt.Sprint(payment.ExpiresAt.UnixMilli())
	return []string{payment.Amount, string(payment.Currency), expiresMs, payment.HeldFor.String(), hex.EncodeToString(payment.Receipt), note}
}

func main() {
	ctx := context.Background()
	client := must(agwp.NewClient(os.Getenv("AGWP_SERVER")))
	switch os.Args[1] {
	case "enqueue":
		fmt.Println(must(chargeJob.Enqueue(ctx, client, aCharge(os.Args[2:]))).JobId)
	case "work":
		router := agwp.NewRouter()
		agwp.HandleResult(router, chargeJob, pay)
		log.Fatal(must(router.NewWorker(client, "go")).Run(ctx))
	default:
		payment := must(chargeJob.AwaitResult(ctx, client, os.Args[2], 30*time.Second))
		fmt.Println(string(must(json.Marshal(describe(payment)))))
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
