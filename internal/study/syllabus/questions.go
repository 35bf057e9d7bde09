package syllabus

import (
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

var questionChapters = []struct {
	title i18n.Msg
	cards string
}{
	{"Concepts and architecture", `M11 M12 M14 M17 M18 M22 M48 M49 M70 M72 M75 M78 M79 K16 K23 K24 K25 K94 K95 K107 K108 R16 R17 R18 R26
		R30 R32 R40 R45 B13 B14 B17 B18 B22 B26 B28 B35 B53 B58 B66`},
	{"Message loss", `M01 M05 M34 M47 M59 M71 M81 K02 K03 K07 K102 R03 R04 R05 R10 B03 B05 B06`},
	{"Duplicates, order and transactions", `M03 M04 M16 M21 M38 M67 M77 K10 K11 K31 K32 R11 R24 R38 R42 R57 R59 B63`},
	{"Replication", `K01 K04 K06 K08 K09 K14 K34 K41 K58 K103 R02 R13 R14 R28 B01 B04 B10 B12 B27 B36 B37 B61 B71`},
	{"Failover and availability", `M02 M29 M50 K05 K12 K19 K22 K33 K35 K78 R01 R06 R07 R08 R09 R53 R54 B02 B33 B46 B60`},
	{"Network partitions and split brain", `M06 K13 B07 B08 B09`},
	{"Consumer groups and backlog", `M08 M09 M13 M30 M31 M58 K15 K17 K18 K29 K30 K36 K37 K39 K50 K59 K85 K90 K91 K92 K93 K105 K112 R12 R19
		R21 R29 R35 R37 R44 R52 R55 R58 B19 B23 B57 B64 B68`},
	{"Producers and client code", `M26 M35 M62 M68 M73 K26 K27 K44 K60 K73 K74 K87 K88 K104 R27 R41 R51 B31 B51 B55 B65 B69`},
	{"Routing, expiry and dead letters", `M19 M20 M33 M64 M76 K75 R20 R23 R25 R43 R60 R61 B11 B15 B16 B20 B21 B24 B25 B38 B42 B43 B44 B45
		B52 B70`},
	{"Storage and retention", `M80 K20 K21 K38 K47 K49 K53 K99 K113 K114 K115 R15 R22 R47 R63 R64 R65 B30 B54`},
	{"Performance and tuning", `M07 M27 M43 M44 M45 K40 K46 K48 K55 K56 K80 K81 K89 K101 K111 R34 R36 R48 B29 B34`},
	{"Comparing brokers", `M10 M23 M51 M52 M53 M54 M66 K51 K97 R33 R39`},
	{"System design", `M15 M36 M37 M39 M40 M41 M42 M57 M63 K98 R50 B67`},
	{"Restarts, upgrades and scaling", `M28 M32 M60 M61 M74 K28 K79 K84 K110 K116 R56`},
	{"Setup and security", `M25 M55 M65 M69 M82 K45 K52 K54 K76 K77 K100 K109 R46 R62 B32 B40 B41 B47 B48 B50 B59`},
	{"Monitoring and troubleshooting", `M24 M46 M56 K57 K82 K83 K86 K106 K117 R31 R49 B39 B49 B56 B62`},
	{"Stream processing and connectors", `K42 K43 K61 K62 K63 K64 K65 K66 K67 K68 K69 K70 K71 K72 K96`},
}

// Questions yields each subject of the interview questions with the IDs of its cards.
func Questions(yield func(title i18n.Msg, ids []string) bool) {
	for _, chapter := range questionChapters {
		if !yield(chapter.title, strings.Fields(chapter.cards)) {
			return
		}
	}
}
