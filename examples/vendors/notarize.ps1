# ./notarize.ps1 FILE RECORD: notarizes the file, keeps its proof, and asks whether to rely on it.
# It reads ATTESTRY_SERVER and ATTESTRY_TOKEN.
param([Parameter(Mandatory)] [string] $File, [Parameter(Mandatory)] [string] $Record)
$ErrorActionPreference = 'Stop'

function Send-Json([string] $Path, [hashtable] $Body, [hashtable] $Headers) {
  $bytes = [Text.Encoding]::UTF8.GetBytes((ConvertTo-Json $Body))
  try {
    Invoke-RestMethod "$env:ATTESTRY_SERVER$Path" -Method Post -ContentType 'application/json' -Body $bytes -Headers $Headers
  } catch { # after a 429 or a 503, send the same request again later
    [Console]::Error.WriteLine("refused: $_")
    exit 1
  }
}

$File = (Resolve-Path -LiteralPath $File).ProviderPath
$sha256 = (Get-FileHash -LiteralPath $File -Algorithm SHA256).Hash
$headers = @{ Authorization = "Bearer $env:ATTESTRY_TOKEN"; 'Idempotency-Key' = "$sha256-$Record" }
$notarized = Send-Json '/v1/notarize' @{ sha256 = $sha256; subject = $Record } $headers
[IO.File]::WriteAllBytes("$File.proof", [Convert]::FromBase64String($notarized.proof))
"entry $($notarized.entry)"

# The file is our own, so its hash is enough. Send a PDF that you received from others to /v1/verify/pdf.
$answer = Send-Json '/v1/verify' @{ sha256 = $sha256; proof = $notarized.proof; hasNoProofInside = $true } @{}
"reliable: $($answer.isReliable)"
exit [int](-not $answer.isReliable)
