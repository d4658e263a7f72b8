site_name: Storage that stays open
theme:
  name: material
  font: false
extra_javascript:
  - https://HOST/embed.js
markdown_extensions:
  - pymdownx.superfences:
      custom_fences:
        - name: dynamo
          class: dynamo
          format: !!python/name:pymdownx.superfences.fence_code_format
