package agwp

import (
	"regexp"
	"strings"
	"sync/atomic"
)

var (
	userPasswordPattern      = regexp.MustCompile(`(://[^\s:/]*:)[^\s/]+@`)
	passwordParameterPattern = regexp.MustCompile(`(?i)([?&](?:password|pwd)=)[^\s&"]+|(;(?:password|pwd)=)[^\s;"]+`)
)

// secrets masks passwords in URLs, and the token that a client has sent last.
type secrets struct {
	token atomic.Pointer[string]
}

func (s *secrets) mask(text string) string {
	if token := s.token.Load(); token != nil {
		text = strings.ReplaceAll(text, *token, "***")
	}
	return passwordParameterPattern.ReplaceAllString(userPasswordPattern.ReplaceAllString(text, "${1}***@"), "${1}${2}***")
}

// maskFailure masks the message of a failed attempt.
func (s *secrets) maskFailure(outcome Outcome) Outcome {
	if failure, failed := outcome.(noVerdict); failed {
		if masked := s.mask(failure.Text()); masked != failure.Text() {
			failure.request.Message = Ptr(cut(masked))
			return failure
		}
	}
	return outcome
}
