/**
 * The scripts that connect a shell's Tab key to `attestry completion SHELL --suggest`. They pass the typed words on
 * standard input, one on each line. So the shell never evaluates them, and other users cannot see them.
 */

export const shellScripts: Readonly<Record<string, string>> = {
  bash: `_attestry() {
  COMPREPLY=($(printf '%s\\n' "\${COMP_WORDS[@]:0:COMP_CWORD+1}" | attestry completion bash --suggest 2>/dev/null))
}
complete -o default -F _attestry attestry`,
  zsh: `_attestry() {
  local -a suggestions
  suggestions=($(print -rl -- "\${(@)words[1,CURRENT]}" | attestry completion zsh --suggest 2>/dev/null))
  if (( $#suggestions )); then compadd -a suggestions; else _files; fi
}
(( $+functions[compdef] )) || { autoload -Uz compinit && compinit }
compdef _attestry attestry`,
  fish: `function __attestry_suggest
  set -l current (commandline -ct)
  printf '%s\\n' (commandline -opc) "$current" | attestry completion fish --suggest 2>/dev/null
  or __fish_complete_path "$current"
end
complete -c attestry -f -a '(__attestry_suggest)'`,
  powershell: `Register-ArgumentCompleter -Native -CommandName attestry -ScriptBlock {
  param($current, $line, $cursor)
  $typed = $line.CommandElements | Where-Object { $_.Extent.EndOffset -lt $cursor } | ForEach-Object { $_.Extent.Text }
  @($typed) + $current | attestry completion powershell --suggest 2>$null
}`,
};
