package native

import (
	"math"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/models"
)

// Every numeric setting takes the ends of the broker's range, and decimals of any form.
func TestAcceptedValuesFitTheTables(t *testing.T) {
	for model, table := range product.Tables() {
		for _, set := range table.Settings {
			var values []string
			switch low, high := acceptedRange(model, &set); set.Kind {
			case models.KindDecimal:
				values = []string{"0.0001", "0.66666", ".5", "1e-2", "0.50000"}
			case models.KindInt, models.KindMillis, models.KindSeconds, models.KindBytes:
				require.True(t, high >= math.MaxInt32 || set.Max <= math.MaxUint8, set.Name)
				values = []string{strconv.FormatInt(low, 10), strconv.FormatInt(high, 10)}
			}
			for _, value := range values {
				_, _, err := set.Parse((&Reader{Env: work.NewEnv(work.Options{}, source.Access{})}).Fitted(model, &set, source.Item{Name: set.Name, Value: value}).Value)
				require.NoError(t, err, "%s=%s", set.Name, value)
			}
		}
	}
}
